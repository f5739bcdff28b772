package io.registrar.spi.support;

import io.registrar.spi.ClosedException;
import io.registrar.spi.Header;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StoredRecord;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * [For backend authors] A snapshot of records that are in memory: copied out of the engine in one
 * step, or part of an immutable state. Each value is cloned when it is handed out (rule 1.4).
 */
public final class CopiedSnapshot implements Snapshot {
  private final long version;
  private final long epoch;
  private final Header header;
  private final BooleanSupplier storageIsClosed;

  /** Null once closed: a session keeps its snapshot, and must not keep a copy of the registry. */
  private volatile @Nullable Iterator<StoredRecord> records;

  /**
   * A snapshot of one version.
   *
   * @param records of a collection that never changes afterwards (rule 4.3)
   * @param storageIsClosed whether the storage was closed, which ends its snapshots (rule 6.1)
   */
  public CopiedSnapshot(
      long version,
      long epoch,
      Header header,
      Iterator<StoredRecord> records,
      BooleanSupplier storageIsClosed) {
    this.version = version;
    this.epoch = epoch;
    this.header = header;
    this.records = records;
    this.storageIsClosed = storageIsClosed;
  }

  @Override
  public long version() {
    return version;
  }

  @Override
  public long epoch() {
    return epoch;
  }

  @Override
  public Header header() {
    return header;
  }

  @Override
  public Optional<StoredRecord> next() throws ClosedException {
    Iterator<StoredRecord> left = records;
    if (left == null || storageIsClosed.getAsBoolean()) {
      throw new ClosedException("the snapshot of version " + version + " was closed");
    }
    if (!left.hasNext()) {
      return Optional.empty();
    }
    StoredRecord next = left.next();
    return Optional.of(new StoredRecord(next.key(), next.value().clone()));
  }

  /** Whether it is exhausted or closed, as {@link SessionState} needs to know. */
  public boolean isOver() {
    Iterator<StoredRecord> left = records;
    return left == null || !left.hasNext();
  }

  @Override
  public void close() {
    records = null;
  }
}
