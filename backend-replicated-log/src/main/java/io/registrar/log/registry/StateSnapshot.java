package io.registrar.log.registry;

import io.registrar.spi.ClosedException;
import io.registrar.spi.Header;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;

/**
 * A state, handed out record by record; it is in memory, and holds nothing of the log. The records
 * are let go when all were handed out, or at the close: a session keeps its snapshot for as long as
 * it lasts, and every record may have another value by then.
 */
final class StateSnapshot implements SharedArrays.SharingSnapshot {
  private final long version;
  private final long epoch;
  private final Header header;
  private final CallGate gate;
  private volatile Iterator<StoredRecord> records;
  private volatile boolean closed;

  StateSnapshot(AppliedState state, CallGate gate) {
    this.version = state.version();
    this.epoch = state.epoch();
    this.header = state.header();
    this.gate = gate;
    this.records = state.records().iterator();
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
  public Optional<StoredRecord> nextShared() throws StorageException {
    gate.requireOpen();
    // Before it is looked whether this is closed: what a close leaves is not the end of the
    // records.
    Iterator<StoredRecord> left = records;
    if (closed) {
      throw new ClosedException("the snapshot of version " + version() + " was closed");
    }
    if (!left.hasNext()) {
      records = Collections.emptyIterator();
      return Optional.empty();
    }
    return Optional.of(left.next());
  }

  boolean isOver() {
    if (records.hasNext()) {
      return false;
    }
    records = Collections.emptyIterator();
    return true;
  }

  @Override
  public void close() {
    closed = true;
    records = Collections.emptyIterator();
  }
}
