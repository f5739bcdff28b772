package io.registrar;

import io.registrar.record.Registry;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Header;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StoredRecord;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * A registry that is held in memory, as a storage would give it.
 *
 * <p>While commits go on, its reader pauses for two thirds of the time: a save that runs flat out
 * takes processor time that they need.
 */
final class InMemorySnapshot implements Snapshot {
  private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long PAUSE_NANOS = 2 * WORK_NANOS;

  private final Registry registry;
  private final Header header;
  private final Iterator<StoredRecord> records;
  private final LongSupplier latestVersion;
  private long seenVersion;
  private long workingSince = System.nanoTime();
  private volatile boolean closed;

  InMemorySnapshot(Registry registry, Header header, LongSupplier latestVersion) {
    this.latestVersion = latestVersion;
    this.seenVersion = registry.version();
    this.registry = registry;
    this.header = header;
    this.records = registry.stored().iterator();
  }

  @Override
  public long version() {
    return registry.version();
  }

  @Override
  public long epoch() {
    return registry.epoch();
  }

  @Override
  public Header header() {
    return header;
  }

  @Override
  public Optional<StoredRecord> next() throws ClosedException {
    if (closed) {
      throw new ClosedException("the snapshot of version " + version() + " was closed");
    }
    yieldToCommits();
    return records.hasNext() ? Optional.of(records.next()) : Optional.empty();
  }

  private void yieldToCommits() {
    if (System.nanoTime() - workingSince < WORK_NANOS) {
      return;
    }
    long latest = latestVersion.getAsLong();
    if (latest != seenVersion) {
      seenVersion = latest;
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    workingSince = System.nanoTime();
  }

  @Override
  public void close() {
    closed = true;
  }
}
