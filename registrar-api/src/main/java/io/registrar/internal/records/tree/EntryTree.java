package io.registrar.internal.records.tree;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one kind, by id: a persistent B+ tree. A change copies one path, which is four or
 * five nodes among a million entries.
 *
 * <p>Empty nodes are removed, and sparse ones are not merged. Only a split adds a level, so the
 * height stays logarithmic in the number of insertions since the tree was loaded.
 */
public final class EntryTree<E extends TreeEntry> implements Iterable<E> {
  private static final int MAX_WIDTH = 32;

  /** Orders related trees by age. Not their depth: a refused operation leaves a dead branch. */
  final long born;

  private final EntryNode root;
  private final int size;
  private final TreeIndex.Tables<E> relatedTables;
  private volatile TreeIndex.@Nullable Tables<E> ownTables;

  private EntryTree(EntryNode root, int size, TreeIndex.Tables<E> relatedTables) {
    this.relatedTables = relatedTables;
    this.born = relatedTables.nextBirth();
    this.root = root;
    this.size = size;
  }

  /**
   * The tree of these entries, which are sorted in place; in linear time if they are in order.
   *
   * @throws IllegalArgumentException if an id comes twice
   */
  public static <E extends TreeEntry> EntryTree<E> of(List<E> entries) {
    EntryOrder.sort(entries);
    List<?> level = entries;
    while (level.size() > MAX_WIDTH) {
      List<EntryNode> above = new ArrayList<>();
      for (int from = 0; from < level.size(); from += MAX_WIDTH) {
        above.add(EntryNode.of(level.subList(from, Math.min(from + MAX_WIDTH, level.size()))));
      }
      level = above;
    }
    return new EntryTree<>(EntryNode.of(level), entries.size(), new TreeIndex.Tables<>());
  }

  public int size() {
    return size;
  }

  EntryNode root() {
    return root;
  }

  /** The tables of exactly this tree. A race may lose one, which is then derived again. */
  TreeIndex.Tables<E> ownTables() {
    TreeIndex.Tables<E> own = ownTables;
    if (own == null) {
      own = new TreeIndex.Tables<>();
      ownTables = own;
    }
    return own;
  }

  /** The tables of the youngest indexed tree that shares nodes with this one. */
  TreeIndex.Tables<E> relatedTables() {
    return relatedTables;
  }

  public @Nullable E get(String id) {
    return size == 0 ? null : find(root, id);
  }

  /** The entry below a node that is not empty. */
  @SuppressWarnings("unchecked") // a tree holds entries of one class
  static <E extends TreeEntry> @Nullable E find(EntryNode root, String id) {
    EntryNode node = root;
    while (!node.isLeaf()) {
      node = (EntryNode) node.slot(node.floor(id));
    }
    int index = node.indexOf(id);
    return index < 0 ? null : (E) node.slot(index);
  }

  /** With this entry, in place of the one with its id if there is one. */
  public EntryTree<E> with(E entry) {
    if (size == 0) {
      return new EntryTree<>(EntryNode.of(List.of(entry)), 1, new TreeIndex.Tables<>());
    }
    Insertion insertion = new Insertion(entry);
    EntryNode top = insertion.into(root);
    if (top.width() > MAX_WIDTH) {
      top = EntryNode.of(List.of(top.lowerHalf(), top.upperHalf()));
    }
    return new EntryTree<>(top, insertion.replaced ? size : size + 1, relatedTables);
  }

  public EntryTree<E> without(String id) {
    if (get(id) == null) {
      return this;
    }
    EntryNode top = remove(root, id);
    while (top.width() == 1 && top.slot(0) instanceof EntryNode only) {
      top = only;
    }
    return new EntryTree<>(top, size - 1, relatedTables);
  }

  @Override
  public Iterator<E> iterator() {
    return new EntryCursor<>(root, ""); // no id is empty
  }

  public Stream<E> stream() {
    return stream(root, size);
  }

  /** The entries of trees that are not empty, lazily: a flat map would hold a whole tree's. */
  public static <E extends TreeEntry> Stream<E> concat(Collection<EntryTree<E>> trees, int size) {
    return stream(EntryNode.of(trees.stream().map(EntryTree::root).toList()), size);
  }

  private static <E extends TreeEntry> Stream<E> stream(EntryNode top, int size) {
    return StreamSupport.stream(
        Spliterators.spliterator(new EntryCursor<E>(top, ""), size, Spliterator.ORDERED), false);
  }

  /** The entries whose ids come after this text. */
  public Stream<E> after(String id) {
    return lazily(new EntryCursor<E>(root, id));
  }

  /** The entries whose ids come before this text, the last first. Each costs one search. */
  public Stream<E> before(String id) {
    return Stream.iterate(lower(root, id), Objects::nonNull, it -> lower(root, it.key().id()));
  }

  @SuppressWarnings("unchecked") // a tree holds entries of one class
  private @Nullable E lower(EntryNode node, String id) {
    for (int i = node.width() == 0 ? -1 : node.floor(id); i >= 0; i--) {
      if (node.slot(i) instanceof EntryNode child) {
        E found = lower(child, id);
        if (found != null) {
          return found;
        }
      } else if (node.compare(id, i) > 0) {
        return (E) node.slot(i);
      }
    }
    return null;
  }

  static <E> Stream<E> lazily(Iterator<E> entries) {
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(entries, Spliterator.ORDERED), false);
  }

  private static EntryNode remove(EntryNode node, String id) {
    int index = node.floor(id);
    if (node.slot(index) instanceof EntryNode child) {
      EntryNode rest = remove(child, id);
      if (rest.width() > 0) {
        return node.replace(index, rest);
      }
    }
    return node.remove(index);
  }

  private static final class Insertion {
    private final TreeEntry entry;
    private boolean replaced;

    Insertion(TreeEntry entry) {
      this.entry = entry;
    }

    /** The result may be one slot too wide: the caller splits it. */
    EntryNode into(EntryNode node) {
      int same = node.isLeaf() ? node.indexOf(entry.key().id()) : -1;
      replaced = same >= 0;
      if (replaced) {
        return node.replace(same, entry);
      }
      int index = node.floor(entry.key().id());
      if (node.slot(index) instanceof EntryNode child) {
        EntryNode grown = into(child);
        return grown.width() <= MAX_WIDTH
            ? node.replace(index, grown)
            : node.replace(index, grown.lowerHalf()).insert(index + 1, grown.upperHalf());
      }
      return node.insert(node.compare(entry.key().id(), index) < 0 ? index : index + 1, entry);
    }
  }
}
