package io.registrar;

import io.registrar.spi.Batch;
import io.registrar.spi.BatchSize;
import io.registrar.spi.Header;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Commits the records of an import, in their order, each batch with a header that says how far it
 * has come. Used by one thread.
 */
final class ImportWriter {
  private final StorageSession session;
  private final RegistryHeader begun;
  private final Header carried;
  private final BatchSize usual;
  private final Duration timeout;

  private CountAndDigest written = CountAndDigest.NONE;
  private List<StoredRecord> batch = new ArrayList<>();
  private long batchBytes;

  /**
   * @param begun the header to go on from, with what is there already
   * @param carried what every header carries over from the source's
   */
  ImportWriter(
      StorageSession session,
      RegistryHeader begun,
      Header carried,
      Storage target,
      Duration timeout) {
    this.session = session;
    this.begun = begun;
    this.carried = carried;
    this.usual = target.usualBatch();
    this.timeout = timeout;
  }

  /**
   * Writes those records that are not there yet.
   *
   * @throws IncompatibleException if those that are there are others
   */
  void fill(Snapshot records, long all, Progress progress) throws StorageException {
    while (written.records() < begun.records()) {
      written = written.with(records.next().orElseThrow(ImportWriter::others));
    }
    if (!written.equals(new CountAndDigest(begun.records(), begun.digest()))) {
      throw others();
    }
    for (Optional<StoredRecord> next = records.next(); next.isPresent(); next = records.next()) {
      StoredRecord record = next.get();
      if (batch.size() >= usual.keys() || batchBytes + record.countedBytes() > usual.bytes()) {
        commitBatch();
        progress.reached(written.records(), all);
      }
      batch.add(record);
      batchBytes += record.countedBytes();
    }
    commitBatch();
    progress.reached(written.records(), all);
  }

  private void commitBatch() throws StorageException {
    if (batch.isEmpty()) {
      return;
    }
    for (StoredRecord record : batch) {
      written = written.with(record);
    }
    Batch.Builder builder = Batch.of(begun.over(written).write(carried));
    batch.forEach(record -> builder.put(record.key(), record.value()));
    session.commit(builder.build(), timeout);
    batch = new ArrayList<>();
    batchBytes = 0;
  }

  /** Commits a header alone; answers the version. */
  long finish(RegistryHeader active) throws StorageException {
    return session.commit(
        Batch.of(active.write(carried)).delete(RegistryHeader.NO_RECORD).build(), timeout);
  }

  private static IncompatibleException others() {
    return new IncompatibleException(
        "the target is half full with other records than these: begin again with the source that it"
            + " was begun with, or fill an empty one");
  }
}
