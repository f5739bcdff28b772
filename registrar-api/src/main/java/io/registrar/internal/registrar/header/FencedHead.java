package io.registrar.internal.registrar.header;

import io.registrar.internal.base.backend.NoRecord;
import io.registrar.record.Records;
import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.HeadLookup.Head;
import io.registrar.spi.Header;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.time.Duration;

/**
 * A registry's header as it is behind a fence: no earlier commit can still arrive, and {@link
 * #replace} takes effect only if nobody has taken over since.
 */
public final class FencedHead implements AutoCloseable {
  private final StorageSession session;
  private final Snapshot snapshot;
  private final Head head;
  private final Floor floor;
  private final Duration timeout;

  private FencedHead(StorageSession session, Floor floor, Duration timeout) {
    this.session = session;
    this.floor = floor;
    this.snapshot = session.snapshot();
    this.head = StoredRegistry.head(snapshot);
    this.timeout = timeout;
  }

  public static FencedHead acquire(Storage storage, String owner, Floor floor, Duration timeout)
      throws StorageException {
    return new FencedHead(storage.acquire(owner, floor, timeout), floor, timeout);
  }

  public Head head() {
    return head;
  }

  public RegistryHeader header() throws IncompatibleException {
    return RegistryHeader.of(head.header());
  }

  /** Reads all records; call it before {@link #confirm} and {@link #replace}. */
  public Records records() throws StorageException {
    return StoredRegistry.records(snapshot);
  }

  /** Fails if somebody has taken over. */
  public void confirm() throws StorageException {
    snapshot.close();
    session.confirm(timeout);
  }

  /** Commits another header, and returns the new version. */
  public long replace(RegistryHeader header) throws StorageException {
    long from = Math.max(head.version(), floor.version());
    Header written =
        header.takenOver(session.epoch(), from).write(RegistryHeader.unknownFields(head.header()));
    snapshot.close();
    return session.commit(Batch.of(written).delete(NoRecord.KEY).build(), timeout);
  }

  @Override
  public void close() {
    snapshot.close();
    session.close();
  }
}
