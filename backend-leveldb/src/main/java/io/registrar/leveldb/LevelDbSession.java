package io.registrar.leveldb;

import io.registrar.spi.Batch;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.SessionState;
import java.time.Duration;

/** Holds a session's epoch and state, and delegates everything else to the storage. */
final class LevelDbSession implements StorageSession {
  private final LevelDbStorage storage;
  private final LevelDbSnapshot snapshot;
  private final long floorVersion;
  private final SessionState state;

  LevelDbSession(LevelDbStorage storage, LevelDbSnapshot snapshot, long floorVersion) {
    this.storage = storage;
    this.floorVersion = floorVersion;
    this.snapshot = snapshot;
    this.state = new SessionState(snapshot.epoch(), snapshot::isOver);
  }

  @Override
  public long epoch() {
    return snapshot.epoch();
  }

  @Override
  public Snapshot snapshot() {
    return snapshot;
  }

  @Override
  public long commit(Batch batch, Duration timeout) throws StorageException {
    try {
      return storage.commit(this, batch, timeout);
    } catch (StorageException e) {
      state.recordFailure(e);
      throw e;
    }
  }

  @Override
  public void confirm(Duration timeout) throws StorageException {
    state.confirm(() -> storage.requireLatest(this));
  }

  @Override
  public boolean ignoresInterrupts() {
    return true;
  }

  @Override
  public void close() {
    storage.close(this);
    snapshot.close();
  }

  /** The first commit's version is greater than this. */
  long floorVersion() {
    return floorVersion;
  }

  SessionState state() {
    return state;
  }
}
