package io.registrar.jdbc;

import io.registrar.spi.Batch;
import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.FencedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One epoch: its calls one after the other, and its end. */
final class JdbcSession implements StorageSession, JdbcStorage.Resource {
  private static final Logger LOG = LoggerFactory.getLogger(JdbcSession.class);

  private static final int CLOSE_SECONDS = 10;

  private final JdbcStorage storage;
  private final Database database;
  private final SessionSnapshot snapshot;
  private final long epoch;
  private final ReentrantLock calls = new ReentrantLock();
  private final ReconnectingWriter writer;
  private final SessionHead head;
  private final KeepAlive keepAlive;
  private volatile boolean closed;
  private @Nullable StorageException end;

  /**
   * @param taken the fence, and the connection to write on
   * @param floor the version that the first commit must exceed
   */
  JdbcSession(JdbcStorage storage, JdbcFencing.Taken taken, SessionSnapshot snapshot, long floor) {
    this.storage = storage;
    this.database = storage.database();
    this.writer = new ReconnectingWriter(database, taken.writer());
    this.snapshot = snapshot;
    this.epoch = taken.head().epoch();
    this.head = new SessionHead(database, storage.highWater(), writer, taken.head(), floor);
    this.keepAlive = new KeepAlive(database.registry().text(), this::keepAlive);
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
    return exclusively(
        () -> {
          if (!snapshot.isOver()) {
            throw new IllegalStateException(
                "the snapshot at the fence must be exhausted or closed before the first commit");
          }
          JdbcStorage.LIMITS.check(batch);
          return head.commit(batch, deadline);
        });
  }

  @Override
  public void confirm(Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    exclusively(
        () -> {
          head.look("confirm", deadline);
          return epoch;
        });
  }

  /** Looks after the connection, unless a call uses it. */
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

  private long exclusively(Step step) throws StorageException {
    calls.lock();
    try {
      requireAlive();
      long result = step.run();
      head.successor().ifPresent(this::over);
      return result;
    } catch (FencedException
        | CommitUnknownException
        | DamagedException
        | IncompatibleException e) {
      over(e);
      throw e;
    } finally {
      calls.unlock();
    }
  }

  private void over(StorageException e) {
    if (end == null) {
      end = e;
      keepAlive.end();
      writer.drop();
    }
    storage.recordFailure(e);
  }

  private void requireAlive() throws StorageException {
    if (end instanceof FencedException) {
      throw new FencedException(String.valueOf(end.getMessage()), end);
    }
    if (closed || end != null) {
      throw new ClosedException(
          "the session of epoch " + epoch + (closed ? " was closed" : " is over"), end);
    }
  }

  @Override
  public void close() {
    closed = true;
    keepAlive.end();
    snapshot.close();
    if (lockForClose()) {
      try {
        writer.close();
      } finally {
        calls.unlock();
      }
    } else {
      LOG.warn("A call of epoch {} to {} hangs; its connection is cut.", epoch, database.address());
      writer.end();
    }
    storage.forget(this);
  }

  private boolean lockForClose() {
    try {
      return calls.tryLock(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return calls.tryLock();
    }
  }

  /** What a call does once it is this session's only one. */
  private interface Step {
    long run() throws StorageException;
  }
}
