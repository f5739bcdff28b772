package io.registrar.record;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;

/**
 * [For embedders] Finds the records of one type by something other than their ids. It is kept in
 * memory only, and built again at the first lookup after any record of that type has changed, so it
 * suits types that are read far more often than written. Keep it in a constant. Thread-safe.
 *
 * @param <V> the type of the values
 */
public final class RecordIndex<V> {
  private final RecordType<V> type;
  private final Function<V, Set<String>> keys;
  // A tree is immutable, so its table is valid for as long as any view refers to the tree.
  private final Map<EntryTree, Map<String, List<RecordEntry>>> tables = new WeakHashMap<>();

  private RecordIndex(RecordType<V> type, Function<V, Set<String>> keys) {
    this.type = type;
    this.keys = keys;
  }

  /**
   * An index for {@link Records#lookUp} and {@link io.registrar.RegistryEdit#lookUp}.
   *
   * @param keys a pure function from a value to the keys under which it is found, if any
   */
  public static <V> RecordIndex<V> of(RecordType<V> type, Function<V, Set<String>> keys) {
    return new RecordIndex<>(type, keys);
  }

  String kind() {
    return type.kind();
  }

  synchronized List<V> lookUp(EntryTree tree, String key) {
    return tables.computeIfAbsent(tree, this::build).getOrDefault(key, List.of()).stream()
        .map(entry -> Records.valueOf(entry, type))
        .toList();
  }

  private Map<String, List<RecordEntry>> build(EntryTree tree) {
    Map<String, List<RecordEntry>> table = new HashMap<>();
    for (RecordEntry entry : tree) {
      for (String key : keys.apply(Records.valueOf(entry, type))) {
        table.computeIfAbsent(key, absent -> new ArrayList<>()).add(entry);
      }
    }
    return table;
  }
}
