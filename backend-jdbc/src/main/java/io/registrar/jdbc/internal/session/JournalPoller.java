package io.registrar.jdbc.internal.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.Mutex;
import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.connection.HighWaterMark;
import io.registrar.jdbc.internal.connection.OpenRegistry;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Header;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Polls the head, because {@code NOTIFY} would serialise the commits of the whole server. A thread
 * makes each poll, so that a long step or a silent server does not keep {@link #next} beyond its
 * timeout; a later call takes the answer.
 */
public final class JournalPoller implements ChangeFeed, OpenRegistry.Resource {

  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(2);

  /**
   * Once a poll has gone unanswered this long, a {@link #next} that times out reports the database
   * as unavailable instead of reporting no changes.
   */
  private static final Duration ANSWER = Duration.ofMillis(500);

  /** Reading a backlog may take longer than the caller waits for news. */
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(20);

  /**
   * How long a close lets a poll finish. Every takeover closes a feed, and the pool logs an aborted
   * connection as broken.
   */
  private static final Duration LAST_POLL = Duration.ofMillis(500);

  private final Mutex lock = new Mutex();
  private final Condition unused = lock.newCondition();
  private final OpenRegistry storage;
  private final PollSchedule schedule;

  @GuardedBy("lock")
  private @Nullable BoundedConnection inUse;

  private final ExecutorService polls =
      Executors.newSingleThreadExecutor(Daemons.named("registrar-jdbc-feed"));
  private @Nullable Future<ChangeEvent> pending;
  private volatile long version;
  private long polledVersion;
  private volatile HeadLookup.@Nullable Head seen;
  private ChangeEvent last = new ChangeEvent.Quiet();
  private Deadline overdue = Deadline.after(Duration.ZERO);

  public JournalPoller(OpenRegistry storage, long afterVersion) {
    this.storage = storage;
    this.version = afterVersion;
    this.schedule = new PollSchedule(storage.database().settings().polls());
  }

  @Override
  public void onHead(HeadLookup.Head head) {
    if (head.version() > version) {
      schedule.behind(head.version());
    } else if (head.equals(seen)) {
      schedule.unchanged();
    }
  }

  @Override
  public ChangeEvent next(Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    requireOpen();
    while (last instanceof ChangeEvent.Quiet && !deadline.hasPassed()) {
      boolean due = pending != null || Uninterruptibly.await(deadline, schedule::await);
      requireOpen();
      if (due) {
        ChangeEvent event = awaitPoll(deadline);
        if (event instanceof ChangeEvent.Committed) {
          schedule.delivered(version, polledVersion);
          return event;
        }
        last = event;
      }
    }
    return last;
  }

  /** The answer of the poll that is under way, or of a new one; quiet if it has none yet. */
  private ChangeEvent awaitPoll(Deadline deadline) throws StorageException {
    Future<ChangeEvent> poll = pending == null ? beginPoll() : pending;
    pending = null;
    try {
      return Uninterruptibly.get(deadline, poll);
    } catch (TimeoutException e) {
      pending = poll;
      if (overdue.hasPassed()) {
        throw new UnavailableException(
            "following the changes: the database has not answered within "
                + deadline
                + "; the next call waits on for its answer",
            e);
      }
      return new ChangeEvent.Quiet();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof StorageException failure) {
        throw failure;
      }
      throw new IllegalStateException(
          "following the changes has failed: " + e.getCause(), e.getCause());
    }
  }

  private Future<ChangeEvent> beginPoll() throws ClosedException {
    lock.lock();
    try {
      requireNotClosed();
      schedule.pollBegins();
      overdue = Deadline.after(ANSWER);
      return polls.submit(this::poll);
    } finally {
      lock.unlock();
    }
  }

  private ChangeEvent poll() throws StorageException {
    Deadline deadline = Deadline.after(POLL_TIMEOUT);
    try (BoundedConnection connection = storage.database().borrow(deadline)) {
      try {
        use(connection);
        requireOpen();
        HighWaterMark.Mark least = storage.highWater().mark();
        HeadRow head = connection.glance(deadline, storage.database()::head);
        HeadLookup.Head now = new HeadLookup.Head(head.version(), head.epoch(), head.header());
        HeadLookup.Head known = seen == null ? now : seen;
        boolean rewritten = head.version() == version && !head.header().equals(known.header());
        if (head.version() < version || head.epoch() < known.epoch() || rewritten) {
          return new ChangeEvent.StartFromSnapshot(head.version());
        }
        if (least.require(head).version() == version) {
          seen = now;
          return new ChangeEvent.Quiet();
        }
        polledVersion = head.version();
        deadline = Deadline.after(READ_TIMEOUT);
        return connection.query(deadline, handle -> step(handle, head.version()));
      } finally {
        use(null); // before the pool has it back
      }
    } catch (SQLException e) {
      requireOpen();
      throw storage.failed("following the changes", deadline, e);
    } catch (StorageException e) {
      storage.recordFailure(e);
      throw e;
    }
  }

  private void use(@Nullable BoundedConnection connection) {
    lock.lock();
    try {
      inUse = connection;
      unused.signalAll();
    } finally {
      lock.unlock();
    }
  }

  private boolean awaitUnused(long time, TimeUnit unit) throws InterruptedException {
    lock.lock();
    try {
      Deadline deadline = Deadline.after(Duration.ofNanos(unit.toNanos(time)));
      while (inUse != null && !deadline.hasPassed()) {
        unused.awaitNanos(deadline.leftNanos());
      }
      return inUse == null;
    } finally {
      lock.unlock();
    }
  }

  private ChangeEvent step(Handle handle, long polled) throws SQLException {
    Header header = seen == null ? null : seen.header();
    ChangeEvent event = storage.database().records().changes(handle, version, header, polled);
    if (event instanceof ChangeEvent.Committed step) {
      version = step.version();
      seen = new HeadLookup.Head(version, step.epoch(), step.batch().header());
    }
    return event;
  }

  private void requireOpen() throws StorageException {
    storage.requireOpen();
    requireNotClosed();
  }

  private void requireNotClosed() throws ClosedException {
    if (schedule.hasEnded()) {
      throw new ClosedException("the change feed after version " + version + " was closed");
    }
  }

  @Override
  public void close() {
    lock.lock();
    try {
      schedule.end();
      polls.shutdown();
      Uninterruptibly.await(Deadline.after(LAST_POLL), this::awaitUnused);
      if (inUse != null) {
        inUse.abort();
      }
      storage.untrack(this);
    } finally {
      lock.unlock();
    }
  }
}
