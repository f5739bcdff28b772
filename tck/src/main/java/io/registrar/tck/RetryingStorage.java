package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import java.time.Duration;

/**
 * A storage whose {@code acquire}, {@code read} and {@code confirm} are retried after failures that
 * the contract allows, for rules that do not test those. Commits are not retried.
 */
final class RetryingStorage extends ForwardingStorage {

  private final CommitTrail trail;

  RetryingStorage(Storage storage, CommitTrail trail) {
    super(storage);
    this.trail = trail;
  }

  @Override
  public StorageSession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    if (floor.version() > 0) {
      trail.mayJump();
    }
    return new Session(
        RetryBudget.with(
            "acquire",
            timeout,
            () -> FailedCall.ACQUIRE.watch(() -> super.acquire(owner, floor, timeout))));
  }

  @Override
  public Snapshot read(Duration timeout) throws StorageException {
    long acknowledged = trail.latest();
    Snapshot snapshot =
        RetryBudget.with("read", timeout, () -> FailedCall.READ.watch(() -> super.read(timeout)));
    trail.shown(snapshot.version(), acknowledged);
    return snapshot;
  }

  private final class Session extends ForwardingSession {
    private final long greatestAtFirst;

    Session(StorageSession session) {
      super(session);
      greatestAtFirst = trail.greatestEpoch(session.epoch());
    }

    @Override
    public long commit(Batch batch, Duration timeout) throws StorageException {
      boolean fenced = trail.greatestEpoch(0) > greatestAtFirst;
      try {
        long version = FailedCall.COMMIT.watch(() -> super.commit(batch, timeout));
        trail.acknowledged(batch, version, fenced);
        return version;
      } catch (StorageException e) {
        trail.failed(batch, e);
        throw e;
      }
    }

    @Override
    public void confirm(Duration timeout) throws StorageException {
      RetryBudget.with(
          "confirm",
          timeout,
          () -> {
            super.confirm(timeout);
            return this;
          });
    }
  }
}
