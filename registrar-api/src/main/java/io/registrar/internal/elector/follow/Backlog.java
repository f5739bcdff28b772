package io.registrar.internal.elector.follow;

import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Consecutive steps of a feed as one. It holds only the latest value of each record, so never more
 * than the registry, and the keys of deleted ones. Not thread-safe.
 */
final class Backlog {
  /** The only part that the registry's size does not bound, since records may come and go. */
  private static final int MAX_DELETES = 1_000_000;

  private final Map<RecordKey, byte[]> puts = new HashMap<>();
  private final Set<RecordKey> deletes = new HashSet<>();
  private ChangeEvent.Committed last;

  Backlog(ChangeEvent.Committed first) {
    last = first;
    add(first);
  }

  /** Keeps the step's arrays. */
  void add(ChangeEvent.Committed step) {
    last = step;
    for (RecordKey key : step.batch().deletes()) {
      puts.remove(key);
      deletes.add(key);
    }
    for (StoredRecord put : step.batch().puts()) {
      deletes.remove(put.key());
      puts.put(put.key(), put.value());
    }
  }

  boolean isFull() {
    return deletes.size() >= MAX_DELETES;
  }

  ChangeEvent.Committed merged() {
    Batch.Builder batch = Batch.of(last.batch().header());
    deletes.forEach(batch::delete);
    puts.forEach(batch::put);
    return new ChangeEvent.Committed(last.version(), last.epoch(), batch.build());
  }
}
