package io.registrar.record;

import io.registrar.internal.records.failure.UnreadableRecordsException;
import io.registrar.spi.Batch;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * [Internal] Applies the batches that another process commits. Thread-safe.
 *
 * @hidden
 */
public final class RecordsFollower {
  private final EntryDecoder decoder;

  /**
   * @param watched runs each call of an embedder's codec, at once and on the calling thread
   */
  public RecordsFollower(Collection<RecordType<?>> types, Executor watched) {
    this.decoder = new EntryDecoder(types, watched);
  }

  /**
   * These records after a batch, whose arrays are kept.
   *
   * @throws IllegalArgumentException if a record in it cannot be decoded; the message names it
   */
  public Records after(Records before, Batch batch) {
    Records after = before;
    for (RecordKey key : batch.deletes()) {
      after = after.without(key);
    }
    for (StoredRecord put : batch.puts()) {
      try {
        after = after.with(decoder.decode(put));
      } catch (IllegalArgumentException e) {
        throw new UnreadableRecordsException(List.of(put.key()), e);
      }
    }
    return after;
  }
}
