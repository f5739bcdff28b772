package io.registrar;

import io.registrar.record.Registry;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Header;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StoredRecord;
import java.util.Iterator;
import java.util.Optional;

/** A snapshot of a registry held in memory. */
final class InMemorySnapshot implements Snapshot {

  private final Registry registry;
  private final Header header;
  private final Iterator<StoredRecord> records;

  private volatile boolean closed;

  InMemorySnapshot(Registry registry, Header header) {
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

    return records.hasNext() ? Optional.of(records.next()) : Optional.empty();
  }

  @Override
  public void close() {
    closed = true;
  }
}
