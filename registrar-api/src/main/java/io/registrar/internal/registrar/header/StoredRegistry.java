package io.registrar.internal.registrar.header;

import io.registrar.record.Records;
import io.registrar.record.RecordsLoader;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads what a storage holds, without checking or decoding it. */
public final class StoredRegistry {
  private StoredRegistry() {}

  /** Reads no record, if the storage can avoid that. */
  public static HeadLookup.Head head(Storage storage, Duration timeout) throws StorageException {
    if (storage.headLookup().isPresent()) {
      return storage.headLookup().orElseThrow().readHead(timeout);
    }
    try (Snapshot snapshot = storage.read(timeout)) {
      return head(snapshot);
    }
  }

  public static HeadLookup.Head head(Snapshot snapshot) {
    return new HeadLookup.Head(snapshot.version(), snapshot.epoch(), snapshot.header());
  }

  public static Records records(Snapshot snapshot) throws StorageException {
    RecordsLoader loader = new RecordsLoader(List.of());
    for (Optional<StoredRecord> next = snapshot.next(); next.isPresent(); next = snapshot.next()) {
      loader.add(next.get());
    }
    return loader.finish();
  }
}
