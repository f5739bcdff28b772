package io.registrar.record;

import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** At most one table for each index, for as long as the index is in use. Thread-safe. */
final class IndexTables {
  // Most have none, and the index's own trees never do.
  private @Nullable Map<RecordIndex<?>, RecordIndex.Table> tables;

  synchronized RecordIndex.@Nullable Table get(RecordIndex<?> index) {
    return tables == null ? null : tables.get(index);
  }

  synchronized void put(RecordIndex<?> index, RecordIndex.Table table) {
    if (tables == null) {
      tables = new WeakHashMap<>(2);
    }
    tables.put(index, table);
  }
}
