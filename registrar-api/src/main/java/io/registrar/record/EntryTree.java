package io.registrar.record;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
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
final class EntryTree implements Iterable<RecordEntry> {
  static final EntryTree EMPTY = new EntryTree(EntryNode.of(List.of()), 0, new IndexTables());

  private static final int MAX_WIDTH = 32;

  private final EntryNode root;
  private final int size;
  private final IndexTables relatedTables;
  private volatile @Nullable IndexTables ownTables;

  private EntryTree(EntryNode root, int size, IndexTables relatedTables) {
    this.relatedTables = relatedTables;
    this.root = root;
    this.size = size;
  }

  /**
   * The tree of these entries, which are sorted in place; in linear time if they are in order.
   *
   * @throws IllegalArgumentException if an id comes twice
   */
  static EntryTree of(List<RecordEntry> entries) {
    EntryOrder.sort(entries);
    List<?> level = entries;
    while (level.size() > MAX_WIDTH) {
      List<EntryNode> above = new ArrayList<>();
      for (int from = 0; from < level.size(); from += MAX_WIDTH) {
        above.add(EntryNode.of(level.subList(from, Math.min(from + MAX_WIDTH, level.size()))));
      }
      level = above;
    }
    return new EntryTree(EntryNode.of(level), entries.size(), new IndexTables());
  }

  int size() {
    return size;
  }

  EntryNode root() {
    return root;
  }

  /** The tables of exactly this tree. A race may lose one, which is then derived again. */
  IndexTables ownTables() {
    IndexTables own = ownTables;
    if (own == null) {
      own = new IndexTables();
      ownTables = own;
    }
    return own;
  }

  /** The latest tables of any tree that shares nodes with this one. */
  IndexTables relatedTables() {
    return relatedTables;
  }

  @Nullable RecordEntry get(String id) {
    return size == 0 ? null : find(root, id);
  }

  /** The entry below a node that is not empty. */
  static @Nullable RecordEntry find(EntryNode root, String id) {
    EntryNode node = root;
    int index = node.floor(id);
    while (node.slot(index) instanceof EntryNode child) {
      node = child;
      index = node.floor(id);
    }
    return node.compare(id, index) == 0 ? (RecordEntry) node.slot(index) : null;
  }

  /** With this entry, in place of the one with its id if there is one. */
  EntryTree with(RecordEntry entry) {
    if (size == 0) {
      return new EntryTree(EntryNode.of(List.of(entry)), 1, new IndexTables());
    }
    Insertion insertion = new Insertion(entry);
    EntryNode top = insertion.into(root);
    if (top.width() > MAX_WIDTH) {
      top = EntryNode.of(List.of(top.lowerHalf(), top.upperHalf()));
    }
    return new EntryTree(top, insertion.replaced ? size : size + 1, relatedTables);
  }

  EntryTree without(String id) {
    if (get(id) == null) {
      return this;
    }
    EntryNode top = remove(root, id);
    while (top.width() == 1 && top.slot(0) instanceof EntryNode only) {
      top = only;
    }
    return new EntryTree(top, size - 1, relatedTables);
  }

  @Override
  public Iterator<RecordEntry> iterator() {
    return new EntryCursor(root, ""); // no id is empty
  }

  Stream<RecordEntry> stream() {
    return StreamSupport.stream(
        Spliterators.spliterator(iterator(), size, Spliterator.ORDERED), false);
  }

  /** The entries whose ids come after this text. */
  Stream<RecordEntry> after(String id) {
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(new EntryCursor(root, id), Spliterator.ORDERED), false);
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
    private final RecordEntry entry;
    private boolean replaced;

    Insertion(RecordEntry entry) {
      this.entry = entry;
    }

    /** The result may be one slot too wide: the caller splits it. */
    EntryNode into(EntryNode node) {
      int index = node.floor(entry.key().id());
      if (node.slot(index) instanceof EntryNode child) {
        EntryNode grown = into(child);
        return grown.width() <= MAX_WIDTH
            ? node.replace(index, grown)
            : node.replace(index, grown.lowerHalf()).insert(index + 1, grown.upperHalf());
      }
      int order = node.compare(entry.key().id(), index);
      replaced = order == 0;
      return replaced
          ? node.replace(index, entry)
          : node.insert(order < 0 ? index : index + 1, entry);
    }
  }
}
