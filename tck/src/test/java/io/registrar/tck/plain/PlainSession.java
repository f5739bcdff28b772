package io.registrar.tck.plain;

import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.SessionState;
import java.time.Duration;

/**
 * A session of a {@link PlainStorage}. The storage decides which failures end it, so that a broken
 * one can get that wrong.
 */
public final class PlainSession implements StorageSession {
  private final PlainStorage storage;
  private final long epoch;
  private final long floor;
  private final PlainSnapshot snapshot;
  private final SessionState state;

  PlainSession(PlainStorage storage, long epoch, long floor, PlainSnapshot snapshot) {
    this.storage = storage;
    this.epoch = epoch;
    this.floor = floor;
    this.snapshot = snapshot;
    this.state = new SessionState(epoch, snapshot::isOver);
  }

  @Override
  public long epoch() {
    return epoch;
  }

  long floor() {
    return floor;
  }

  @Override
  public Snapshot snapshot() {
    return snapshot;
  }

  @Override
  public long commit(Batch batch, Duration timeout) throws StorageException {
    state.requireOpen();
    state.requireSnapshotOver();
    try {
      return storage.commit(this, timeout, batch);
    } catch (CommitUnknownException e) {
      storage.end(this, e);
      throw e;
    }
  }

  @Override
  public void confirm(Duration timeout) throws StorageException {
    state.requireOpen();
    storage.confirm(this);
  }

  void end(CommitUnknownException after) {
    state.recordFailure(after);
  }

  @Override
  public void close() {
    state.close();
    snapshot.close();
  }
}
