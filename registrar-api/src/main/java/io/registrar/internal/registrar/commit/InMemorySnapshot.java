package io.registrar.internal.registrar.commit;

import io.registrar.internal.base.backend.AbstractSnapshot;
import io.registrar.record.Registry;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Header;
import io.registrar.spi.StoredRecord;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;

/** A snapshot of a registry held in memory. */
public final class InMemorySnapshot extends AbstractSnapshot {
  private final Iterator<StoredRecord> records;

  private volatile boolean closed;

  public InMemorySnapshot(Registry registry, Header header) {
    this(registry, header, registry.stored());
  }

  InMemorySnapshot(Registry registry, Header header, Stream<StoredRecord> selected) {
    super(registry.version(), registry.epoch(), header);
    this.records = selected.iterator();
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
