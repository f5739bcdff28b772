package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.BatchSize;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Election;
import io.registrar.spi.Floor;
import io.registrar.spi.Limits;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.time.Duration;
import java.util.Set;

/**
 * A storage whose {@code acquire}, {@code read} and {@code confirm} are made again where they have
 * failed honestly, for rules that are not about that. Its commits end as they end.
 */
final class RetryingStorage implements Storage {
  private final Storage storage;
  private final CommitTrail trail;

  RetryingStorage(Storage storage, CommitTrail trail) {
    this.storage = storage;
    this.trail = trail;
  }

  @Override
  public StorageSession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    if (floor.version() > 0) {
      trail.mayJump();
    }
    return new Session(
        RetryBudget.with("acquire", timeout, () -> storage.acquire(owner, floor, timeout)), trail);
  }

  @Override
  public Snapshot read(Duration timeout) throws StorageException {
    long acknowledged = trail.latest();
    Snapshot snapshot = RetryBudget.with("read", timeout, () -> storage.read(timeout));
    trail.shown(snapshot.version(), acknowledged);
    return snapshot;
  }

  @Override
  public Limits limits() {
    return storage.limits();
  }

  @Override
  public BatchSize usualBatch() {
    return storage.usualBatch();
  }

  @Override
  public Set<Capability> capabilities() {
    return storage.capabilities();
  }

  @Override
  public Election election() throws StorageException {
    return storage.election();
  }

  @Override
  public ChangeFeed changes(long afterVersion) throws StorageException {
    return storage.changes(afterVersion);
  }

  @Override
  public void close() {
    storage.close();
  }

  private record Session(StorageSession session, CommitTrail trail) implements StorageSession {
    @Override
    public long epoch() {
      return session.epoch();
    }

    @Override
    public Snapshot snapshot() {
      return session.snapshot();
    }

    @Override
    public long commit(Batch batch, Duration timeout) throws StorageException {
      try {
        long version = session.commit(batch, timeout);
        trail.acknowledged(batch, version);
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
            session.confirm(timeout);
            return session;
          });
    }

    @Override
    public boolean ignoresInterrupts() {
      return session.ignoresInterrupts();
    }

    @Override
    public void close() {
      session.close();
    }
  }
}
