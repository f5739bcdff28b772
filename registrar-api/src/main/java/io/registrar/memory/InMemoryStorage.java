package io.registrar.memory;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Election;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.Limits;
import io.registrar.spi.NotSupportedException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.support.CopiedSnapshot;
import io.registrar.spi.support.SessionState;
import java.time.Duration;
import java.util.Set;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePMap;

/**
 * [For embedders] A minimal implementation of the storage contract: one immutable state, replaced
 * under a lock. It is not durable, and lives in one process.
 */
public final class InMemoryStorage implements Storage {
  private static final Limits LIMITS = new Limits(16 << 20, 64 << 20, 1_000_000);

  private State state = new State(0, 0, Header.EMPTY, HashTreePMap.empty());
  private volatile boolean closed;

  @Override
  public Limits limits() {
    return LIMITS;
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of();
  }

  @Override
  public synchronized StorageSession acquire(String owner, Floor beyond, Duration timeout)
      throws StorageException {
    requireOpen();
    long epoch = Math.max(state.epoch, beyond.epoch()) + 1;
    state = new State(epoch, state.version, state.header, state.records);
    return new Session(state, beyond.version());
  }

  @Override
  public synchronized Snapshot read(Duration timeout) throws StorageException {
    requireOpen();
    return snapshotOf(state);
  }

  private CopiedSnapshot snapshotOf(State seen) {
    return new CopiedSnapshot(
        seen.version, seen.epoch, seen.header, seen.records.values().iterator(), () -> closed);
  }

  @Override
  public Election election() throws StorageException {
    throw new NotSupportedException(
        "the in-memory storage has no election: it serves a single process");
  }

  @Override
  public ChangeFeed changes(long afterVersion) throws StorageException {
    throw new NotSupportedException("the in-memory storage has no change feed");
  }

  @Override
  public synchronized void close() {
    closed = true;
  }

  private void requireOpen() throws ClosedException {
    if (closed) {
      throw new ClosedException("the in-memory storage was closed");
    }
  }

  private synchronized long commit(Session by, Batch batch) throws StorageException {
    by.requireLatest();
    LIMITS.check(batch);
    HashPMap<RecordKey, StoredRecord> records = state.records.minusAll(batch.deletes());
    for (StoredRecord put : batch.puts()) {
      records = records.plus(put.key(), new StoredRecord(put.key(), put.value().clone()));
    }
    long version = Math.max(state.version, by.floor) + 1;
    state = new State(state.epoch, version, batch.header(), records);
    return version;
  }

  private record State(
      long epoch, long version, Header header, HashPMap<RecordKey, StoredRecord> records) {}

  private final class Session implements StorageSession {
    private final long epoch;
    private final long floor;
    private final CopiedSnapshot snapshot;
    private final SessionState sessionState;

    Session(State atFence, long floor) {
      this.floor = floor;
      epoch = atFence.epoch;
      snapshot = snapshotOf(atFence);
      sessionState = new SessionState(epoch, snapshot::isOver);
    }

    @Override
    public long epoch() {
      return epoch;
    }

    @Override
    public Snapshot snapshot() {
      return snapshot;
    }

    @Override
    public long commit(Batch batch, Duration timeout) throws StorageException {
      synchronized (InMemoryStorage.this) {
        return sessionState.commit(() -> InMemoryStorage.this.commit(this, batch));
      }
    }

    @Override
    public void confirm(Duration timeout) throws StorageException {
      synchronized (InMemoryStorage.this) {
        sessionState.confirm(this::requireLatest);
      }
    }

    /** Rule 3.2, the fence: called under the lock that acquire takes too. */
    private void requireLatest() throws StorageException {
      requireOpen();

      if (epoch != state.epoch) {
        throw new FencedException(
            "the session of epoch " + epoch + " was fenced by epoch " + state.epoch);
      }
    }

    @Override
    public boolean ignoresInterrupts() {
      return true;
    }

    @Override
    public void close() {
      synchronized (InMemoryStorage.this) {
        sessionState.close();
        snapshot.close();
      }
    }
  }
}
