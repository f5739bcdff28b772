package io.registrar.example.mvstore;

import io.registrar.spi.Batch;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.CopiedSnapshot;
import io.registrar.spi.support.SessionState;
import java.time.Duration;

/** A session: its epoch, which the storage compares with the head's. */
final class MvStoreSession implements StorageSession {
  private final MvStoreStorage storage;
  private final long epoch;
  private final long floor;
  private final CopiedSnapshot snapshot;
  private final SessionState state;

  MvStoreSession(MvStoreStorage storage, long epoch, long floor, CopiedSnapshot snapshot) {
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
  public CopiedSnapshot snapshot() {
    return snapshot;
  }

  @Override
  public long commit(Batch batch, Duration timeout) throws StorageException {
    return state.commit(
        () ->
            storage.run(
                () -> {
                  state.requireOpen(); // It may have been closed while this step was queued.
                  return storage.commit(this, batch);
                }));
  }

  @Override
  public void confirm(Duration timeout) throws StorageException {
    state.confirm(() -> storage.run(() -> storage.requireLatest(this)));
  }

  @Override
  public void close() {
    state.close();
    storage.awaitSteps();
    snapshot.close();
  }
}
