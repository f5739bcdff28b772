package io.registrar.simulation.world;

import io.registrar.simulation.Run;
import io.registrar.simulation.world.Connection.Interrupts;
import io.registrar.simulation.world.Connection.Late;
import io.registrar.spi.Batch;
import io.registrar.spi.BatchSize;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Election;
import io.registrar.spi.Floor;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Limits;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.CellElection;
import io.registrar.spi.support.CopiedSnapshot;
import io.registrar.spi.support.ElectionCell;
import io.registrar.spi.support.SessionState;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/** The storage of a {@link Database}. Its election is the product's {@link CellElection}. */
final class DatabaseClient implements Storage, HeadLookup {
  private static final Limits LIMITS = new Limits(16 << 20, 64 << 20, 100_000);

  private final DatabaseServer server;
  private final Connection connection;
  private final CellElection election;
  private final ReentrantLock committing = new ReentrantLock();

  private DatabaseClient(DatabaseServer server, Host host) {
    this.server = server;
    this.connection = new Connection(server.world, host);
    this.election = new CellElection(new Cell(), "the database", server.traits.lease());
  }

  static Storage open(DatabaseServer server, Host host) throws StorageException {
    DatabaseClient client = new DatabaseClient(server, host);
    return client.connection.call(Duration.ofSeconds(5), () -> client);
  }

  @Override
  public Limits limits() {
    return LIMITS;
  }

  @Override
  public BatchSize usualBatch() {
    return server.traits.usualBatch();
  }

  @Override
  public Set<Capability> capabilities() {
    return EnumSet.allOf(Capability.class);
  }

  @Override
  public Election election() {
    return election;
  }

  @Override
  public ChangeFeed changes(long after) {
    return new DatabaseFeed(server, connection, after);
  }

  @Override
  public Optional<HeadLookup> headLookup() {
    return server.traits.hasHeadLookup() ? Optional.of(this) : Optional.empty();
  }

  @Override
  public Head readHead(Duration timeout) throws StorageException {
    return connection.call(timeout, () -> new Head(server.version, server.epoch, server.header));
  }

  @Override
  public Optional<Instant> clockElsewhere(Duration timeout) throws StorageException {
    return server.traits.hasClock()
        ? connection.call(timeout, () -> Optional.of(Run.instant(server.world.run.now())))
        : Optional.empty();
  }

  @Override
  public Snapshot read(Duration timeout) throws StorageException {
    return connection.call(timeout, this::snapshot);
  }

  private CopiedSnapshot snapshot() {
    return new CopiedSnapshot(
        server.version,
        server.epoch,
        server.header,
        server.records.values().iterator(),
        connection::isClosed);
  }

  @Override
  public StorageSession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    return connection.call(
        timeout,
        () -> {
          server.epoch = Math.max(server.epoch, floor.epoch()) + 1;
          server.world.run.note("takeover", server.epoch);
          return new Session(snapshot(), floor.version());
        });
  }

  @Override
  public void close() {
    election.close();
    connection.close();
    try {
      if (committing.tryLock(5, TimeUnit.SECONDS)) {
        committing.unlock();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private final class Cell implements ElectionCell {
    @Override
    public Optional<Tagged> read(Duration timeout) throws StorageException {
      return connection.call(timeout, () -> server.cell);
    }

    @Override
    public boolean create(byte[] bytes, Duration timeout) throws StorageException {
      return write(Optional.empty(), bytes, timeout);
    }

    @Override
    public boolean replace(String tag, byte[] bytes, Duration timeout) throws StorageException {
      return write(Optional.of(tag), bytes, timeout);
    }

    private boolean write(Optional<String> tag, byte[] bytes, Duration timeout)
        throws StorageException {
      return connection.call(
          timeout,
          Late.TAKES_EFFECT,
          Interrupts.END_THE_WAIT,
          () -> server.replaceCell(tag, bytes));
    }
  }

  private final class Session implements StorageSession {
    private final CopiedSnapshot atFence;
    private final long floor;
    private final SessionState state;
    private final Interrupts interrupts =
        server.traits.ignoresInterrupts() ? Interrupts.IGNORED : Interrupts.END_THE_WAIT;

    Session(CopiedSnapshot atFence, long floor) {
      this.atFence = atFence;
      this.floor = floor;
      this.state = new SessionState(atFence.epoch(), atFence::isOver);
    }

    @Override
    public long epoch() {
      return atFence.epoch();
    }

    @Override
    public Snapshot snapshot() {
      return atFence;
    }

    @Override
    public boolean ignoresInterrupts() {
      return interrupts == Interrupts.IGNORED;
    }

    @Override
    public long commit(Batch batch, Duration timeout) throws StorageException {
      LIMITS.check(batch);
      Connection.Request<Long> write = () -> server.commit(epoch(), floor, batch);
      committing.lock();
      try {
        return state.commit(() -> connection.call(timeout, Late.COMMITS, interrupts, write));
      } finally {
        committing.unlock();
      }
    }

    @Override
    public void confirm(Duration timeout) throws StorageException {
      Connection.Request<Boolean> check = () -> server.requireLatest(epoch());
      state.confirm(() -> connection.call(timeout, Late.IS_DROPPED, interrupts, check));
    }

    @Override
    public void close() {
      committing.lock();
      try {
        state.close();
        atFence.close();
      } finally {
        committing.unlock();
      }
    }
  }
}
