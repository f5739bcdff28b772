package io.registrar.log.registry;

import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.List;

/** The record changes in a log entry: a batch, or a snapshot chunk, which may be empty. */
record EntryPayload(Header header, List<StoredRecord> puts, List<RecordKey> deletes) {
  EntryPayload {
    puts = List.copyOf(puts);
    deletes = List.copyOf(deletes);
  }

  static EntryPayload of(Batch batch) {
    return new EntryPayload(batch.header(), batch.puts(), batch.deletes());
  }

  /** Rebuilds the original batch. */
  Batch toBatch() {
    Batch.Builder batch = Batch.of(header);
    puts.forEach(put -> batch.put(put.key(), put.value()));
    deletes.forEach(batch::delete);
    return batch.build();
  }
}
