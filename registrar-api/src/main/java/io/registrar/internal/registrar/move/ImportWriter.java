package io.registrar.internal.registrar.move;

import io.registrar.Progress;
import io.registrar.internal.base.backend.NoRecord;
import io.registrar.internal.registrar.header.CountAndDigest;
import io.registrar.internal.registrar.header.RegistryHeader;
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
 * Commits an import's records in order. Each batch's header records the progress. Not thread-safe.
 */
public final class ImportWriter {
  private final StorageSession session;
  private final RegistryHeader startHeader;
  private final Header unknownFields;
  private final BatchSize usual;
  private final Duration timeout;

  private CountAndDigest written = CountAndDigest.NONE;
  private List<StoredRecord> batch = new ArrayList<>();
  private long batchBytes;

  /**
   * @param startHeader the header to resume from, which describes the records already imported
   * @param unknownFields the source's header, if it has unknown fields to preserve
   */
  public ImportWriter(
      StorageSession session,
      RegistryHeader startHeader,
      Header unknownFields,
      Storage target,
      Duration timeout) {
    this.session = session;
    this.startHeader = startHeader;
    this.unknownFields = unknownFields;
    this.usual = target.usualBatch();
    this.timeout = timeout;
  }

  /**
   * Writes the records that the target still lacks.
   *
   * @throws IncompatibleException if the records already imported differ from the source's
   */
  public void fill(Snapshot records, long all, Progress progress) throws StorageException {
    while (written.records() < startHeader.records()) {
      written = written.with(records.next().orElseThrow(ImportWriter::sourceMismatch));
    }
    if (!written.equals(new CountAndDigest(startHeader.records(), startHeader.digest()))) {
      throw sourceMismatch();
    }
    progress.reached(written.records(), all);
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
    Batch.Builder builder = Batch.of(startHeader.describing(written).write(unknownFields));
    batch.forEach(record -> builder.put(record.key(), record.value()));
    session.commit(builder.build(), timeout);
    batch = new ArrayList<>();
    batchBytes = 0;
  }

  /** Commits only a header and returns the new version. */
  public long finish(RegistryHeader active) throws StorageException {
    return session.commit(
        Batch.of(active.write(unknownFields)).delete(NoRecord.KEY).build(), timeout);
  }

  private static IncompatibleException sourceMismatch() {
    return new IncompatibleException(
        "the target holds a partial import of different records: retry with the"
            + " original source, or use an empty target");
  }
}
