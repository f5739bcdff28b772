package io.registrar.internal.records.tree;

import io.registrar.spi.RecordKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/** Finds entries by keys other than their ids. Its tables are kept with the trees. Thread-safe. */
public final class TreeIndex<E extends TreeEntry> {
  private final EntryTree<E> none = EntryTree.of(List.of());
  private final Function<E, Set<String>> keys;

  /** The index of one tree. Immutable, so racing lookups need no lock. */
  record Table<E extends TreeEntry>(
      EntryNode of, long born, TreePMap<String, EntryTree<E>> byKey) {}

  /** At most one table for each index, for as long as the index is in use. Thread-safe. */
  static final class Tables<E extends TreeEntry> {
    // Most have none, and the index's own trees never do.
    private @Nullable Map<TreeIndex<E>, Table<E>> tables;

    private long births;

    /** A number above those of all related trees that have been made. */
    synchronized long nextBirth() {
      return births++;
    }

    synchronized @Nullable Table<E> get(TreeIndex<E> index) {
      return tables == null ? null : tables.get(index);
    }

    /** Keeps the younger tree's table, so that readers of old views cost the writer nothing. */
    synchronized void put(TreeIndex<E> index, Table<E> table) {
      if (tables == null) {
        tables = new WeakHashMap<>(2);
      }
      tables.merge(index, table, (had, given) -> given.born >= had.born ? given : had);
    }
  }

  public TreeIndex(Function<E, Set<String>> keys) {
    this.keys = keys;
  }

  public Stream<E> lookUp(EntryTree<E> tree, String key) {
    return tableOf(tree).byKey.getOrDefault(key, none).stream();
  }

  public Stream<E> lookUpAfter(EntryTree<E> tree, String key, String id) {
    return tableOf(tree).byKey.getOrDefault(key, none).after(id);
  }

  /** The entries whose keys begin with the prefix and come after a key, by key and id. */
  public Stream<E> range(EntryTree<E> tree, String prefix, String after) {
    return EntryTree.lazily(new RangeCursor<>(tableOf(tree).byKey, prefix, after));
  }

  private Table<E> tableOf(EntryTree<E> tree) {
    Table<E> table = tree.ownTables().get(this);
    if (table == null) {
      Table<E> related = tree.relatedTables().get(this);
      var byKey = related == null ? build(tree) : update(related, tree);
      table = new Table<>(tree.root(), tree.born, byKey);
      tree.ownTables().put(this, table);
      tree.relatedTables().put(this, table);
    }
    return table;
  }

  private TreePMap<String, EntryTree<E>> build(EntryTree<E> tree) {
    Map<String, List<E>> entries = new HashMap<>();
    for (E entry : tree) {
      keysOf(entry).forEach(key -> entries.computeIfAbsent(key, k -> new ArrayList<>()).add(entry));
    }
    TreePMap<String, EntryTree<E>> byKey = TreePMap.empty(RecordKey::compareIds);
    for (Map.Entry<String, List<E>> group : entries.entrySet()) {
      byKey = byKey.plus(group.getKey(), EntryTree.of(group.getValue()));
    }
    return byKey;
  }

  private TreePMap<String, EntryTree<E>> update(Table<E> from, EntryTree<E> tree) {
    TreePMap<String, EntryTree<E>> byKey = from.byKey;
    // By identity, so that the table holds on to no entry that was replaced by one with equal
    // bytes.
    Iterator<RecordKey> changed = new DifferingKeys<E>(from.of, tree.root());
    while (changed.hasNext()) {
      String id = changed.next().id();
      E after = tree.get(id);
      Set<String> keysAfter = keysOf(after);
      for (String key : keysOf(EntryTree.find(from.of, id))) {
        if (!keysAfter.contains(key)) {
          EntryTree<E> rest = byKey.getOrDefault(key, none).without(id);
          byKey = rest.size() == 0 ? byKey.minus(key) : byKey.plus(key, rest);
        }
      }
      if (after != null) {
        for (String key : keysAfter) {
          byKey = byKey.plus(key, byKey.getOrDefault(key, none).with(after));
        }
      }
    }
    return byKey;
  }

  private Set<String> keysOf(@Nullable E entry) {
    return entry == null ? Set.of() : keys.apply(entry);
  }
}
