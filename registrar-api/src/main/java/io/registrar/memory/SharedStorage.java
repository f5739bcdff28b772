package io.registrar.memory;

import io.registrar.spi.Batch;
import io.registrar.spi.Candidate;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Election;
import io.registrar.spi.Floor;
import io.registrar.spi.Leadership;
import io.registrar.spi.Limits;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** One master's handle to a {@link SharedMemory}. */
final class SharedStorage implements Storage, Election {
  private final SharedMemory memory;
  private final Storage records;
  private final MemoryElection election;
  private final MemoryHistory history;
  private volatile Optional<Leadership> lease = Optional.empty();
  private volatile boolean closed;

  SharedStorage(
      SharedMemory memory, Storage records, MemoryElection election, MemoryHistory history) {
    this.memory = memory;
    this.records = records;
    this.election = election;
    this.history = history;
  }

  @Override
  public Limits limits() {
    return records.limits();
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.ELECTION, Capability.CHANGES);
  }

  @Override
  public StorageSession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    requireUsable();
    return new Session(records.acquire(owner, floor, timeout));
  }

  @Override
  public Snapshot read(Duration timeout) throws StorageException {
    requireUsable();
    return records.read(timeout);
  }

  @Override
  public Election election() throws StorageException {
    requireUsable();
    return this;
  }

  @Override
  public Optional<Leadership> campaign(Candidate candidate, Duration timeout)
      throws StorageException {
    requireUsable();
    Optional<Leadership> won = election.campaign(candidate, timeout, () -> closed);
    lease = won;
    try {
      requireUsable();
    } catch (StorageException e) { // a disconnected candidate must not win
      won.ifPresent(Leadership::resign);
      throw e;
    }
    return won;
  }

  @Override
  public Optional<Candidate> leader(Duration timeout) throws StorageException {
    requireUsable();
    return election.leader();
  }

  @Override
  public ChangeFeed changes(long afterVersion) throws StorageException {
    requireUsable();
    return history.after(afterVersion, () -> closed, memory);
  }

  @Override
  public void close() {
    closed = true;
    lease.ifPresent(Leadership::resign);
    election.wake();
    history.wake();
  }

  private void requireUsable() throws StorageException {
    if (closed) {
      throw new ClosedException("this handle to the shared memory was closed");
    }
    memory.requireReachable();
  }

  private final class Session implements StorageSession {
    private final StorageSession inner;

    Session(StorageSession inner) {
      this.inner = inner;
    }

    @Override
    public long epoch() {
      return inner.epoch();
    }

    @Override
    public Snapshot snapshot() {
      return inner.snapshot();
    }

    @Override
    public long commit(Batch batch, Duration timeout) throws StorageException {
      requireUsable();
      synchronized (history) { // keeps the history in commit order
        long version = inner.commit(batch, timeout);
        history.add(new ChangeEvent.Committed(version, epoch(), batch));
        return version;
      }
    }

    @Override
    public void confirm(Duration timeout) throws StorageException {
      requireUsable();
      inner.confirm(timeout);
    }

    @Override
    public boolean ignoresInterrupts() {
      return true;
    }

    @Override
    public void close() {
      inner.close();
    }
  }
}
