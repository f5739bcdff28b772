package io.registrar.log.registry;

import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A mutable map of records with copy-on-write views. A partition is copied when it is first
 * modified after a {@link #view}. An update thus costs the same as in a {@link HashMap}, and a view
 * costs only the copies of the partitions modified later.
 *
 * <p>Not thread-safe, but a safely published view is immutable.
 */
final class RecordTable {
  private static final int PART_BITS = 10;
  private static final int PARTS = 1 << PART_BITS;

  private final List<Map<RecordKey, byte[]>> parts = new ArrayList<>(PARTS);
  private final boolean[] inView = new boolean[PARTS];
  private long bytes;

  RecordTable() {
    for (int i = 0; i < PARTS; i++) {
      parts.add(Map.of());
    }
    Arrays.fill(inView, true);
  }

  /** The size of the records as counted in a batch (rule 2.4). */
  long bytes() {
    return bytes;
  }

  long count() {
    return parts.stream().mapToLong(Map::size).sum();
  }

  /** Applies a batch or adds a chunk's records. The arrays are retained, not copied. */
  void apply(EntryPayload changes) {
    for (RecordKey key : changes.deletes()) {
      byte[] old = part(key).remove(key);
      bytes -= old == null ? 0 : StoredRecord.countedBytes(key) + old.length;
    }
    for (StoredRecord put : changes.puts()) {
      byte[] old = part(put.key()).put(put.key(), put.value());
      bytes += old == null ? put.countedBytes() : put.value().length - old.length;
    }
  }

  /** An immutable view of the current records. */
  Iterable<StoredRecord> view() {
    Arrays.fill(inView, true);
    List<Map<RecordKey, byte[]>> seen = List.copyOf(parts);
    return () ->
        seen.stream()
            .flatMap(part -> part.entrySet().stream())
            .map(entry -> new StoredRecord(entry.getKey(), entry.getValue()))
            .iterator();
  }

  private Map<RecordKey, byte[]> part(RecordKey key) {
    // Spreads neighbouring ids over the high bits, which pick the part.
    int index = (key.hashCode() * 0x9E3779B9) >>> (Integer.SIZE - PART_BITS);
    if (inView[index]) {
      parts.set(index, new HashMap<>(parts.get(index)));
      inView[index] = false;
    }
    return parts.get(index);
  }
}
