package io.registrar.log.registry;

import io.registrar.internal.AbstractSnapshot;
import io.registrar.internal.CallGate;
import io.registrar.spi.ClosedException;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;

/**
 * Iterates over an in-memory state, and holds no log resources. It releases the records when
 * exhausted or closed, because a session keeps its snapshot for life and would otherwise retain
 * values that have long been replaced.
 */
final class StateSnapshot extends AbstractSnapshot implements SharedArrays.SharingSnapshot {
  private final CallGate gate;
  private volatile Iterator<StoredRecord> records;
  private volatile boolean closed;

  StateSnapshot(AppliedState state, CallGate gate) {
    super(state.version(), state.epoch(), state.header());
    this.gate = gate;
    this.records = state.records().iterator();
  }

  @Override
  public Optional<StoredRecord> nextShared() throws StorageException {
    gate.requireOpen();
    // Read before checking closed, so that the empty iterator left by close() is not mistaken for
    // the end of the records.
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
