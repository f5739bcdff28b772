package io.registrar.jdbc.internal.session;

import io.registrar.jdbc.internal.connection.Database;
import io.registrar.jdbc.internal.connection.OpenRegistry;
import io.registrar.spi.Batch;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.SessionState;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The session of one epoch. Serializes its calls and releases its resources. */
public final class JdbcSession implements StorageSession, OpenRegistry.Resource {
  private static final Logger LOG = LoggerFactory.getLogger(JdbcSession.class);

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  private final OpenRegistry storage;
  private final Database database;
  private final SessionSnapshot snapshot;
  private final long epoch;
  private final ReentrantLock calls = new ReentrantLock();
  private final ReconnectingWriter writer;
  private final SessionHead head;
  private final PeriodicProbe keepAlive;
  private final SessionState state;

  /**
   * @param taken the fence, and the connection to write on
   * @param floor the version that the first commit must exceed
   */
  public JdbcSession(
      OpenRegistry storage, JdbcFencing.Taken taken, SessionSnapshot snapshot, long floor) {
    this.storage = storage;
    this.database = storage.database();
    this.writer = new ReconnectingWriter(database, taken.writer());
    this.snapshot = snapshot;
    this.epoch = taken.head().epoch();
    this.state = new SessionState(epoch, snapshot::isOver);
    this.head = new SessionHead(database, storage.highWater(), writer, taken.head(), floor);
    this.keepAlive =
        new PeriodicProbe("keep-alive-" + database.registry(), Duration.ZERO, this::keepAlive);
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
    Deadline deadline = Deadline.after(timeout);
    calls.lock();
    try {
      return state.commit(
          () -> {
            storage.limits().check(batch);
            return head.commit(batch, deadline);
          });
    } catch (StorageException e) {
      storage.recordFailure(e);
      throw e;
    } finally {
      finishCall();
    }
  }

  @Override
  public void confirm(Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    calls.lock();
    try {
      state.confirm(() -> head.verify("confirm", deadline));
    } catch (StorageException e) {
      storage.recordFailure(e);
      throw e;
    } finally {
      finishCall();
    }
  }

  /** Unlocks, and drops the connection if the call has ended the session. */
  private void finishCall() {
    try {
      // Resolving a lost reply can show both that the commit took effect and that a fence followed.
      head.successor().ifPresent(state::recordFailure);
      if (state.hasFailed()) {
        keepAlive.end();
        writer.drop();
      }
    } finally {
      calls.unlock();
    }
  }

  /** Probes the connection unless a call is using it. */
  private Duration keepAlive() {
    if (!calls.tryLock()) {
      return ReconnectingWriter.QUIET;
    }
    try {
      return writer.keepAlive(Deadline.after(ReconnectingWriter.QUIET));
    } finally {
      calls.unlock();
    }
  }

  @Override
  public void close() {
    state.close();
    keepAlive.end();
    snapshot.close();
    if (Uninterruptibly.await(Deadline.after(CLOSE_TIMEOUT), calls::tryLock)) {
      try {
        writer.close();
      } finally {
        calls.unlock();
      }
    } else {
      LOG.warn(
          "A call of epoch {} to {} hangs; its connection is aborted.", epoch, database.address());
      writer.end();
    }
    storage.untrack(this);
  }
}
