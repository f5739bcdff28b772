package io.registrar.jdbc.internal.postgres;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.Reports;
import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.Watchdog;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Terminates backends (PostgreSQL server processes) that block our access to the head row, which
 * every commit and takeover locks. The server starts executing a commit before its last bytes
 * arrive, so a paused or partitioned master could hold the row lock forever.
 *
 * <p>May be used by any thread.
 */
final class HeadLock implements Dialect.HeadLockMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(HeadLock.class);

  /**
   * How long our statement runs before we first look for blockers, and the interval between later
   * polls. A blocker that is waiting for its client is terminated as soon as a poll finds it.
   */
  private static final Duration IDLE_WAIT = Duration.ofMillis(200);

  /**
   * How long a takeover, or the resolution of a commit's unknown outcome, waits before it
   * terminates a blocker that is busy. Also the delay before a warning names a blocker that is not
   * terminated.
   */
  private static final Duration BUSY_WAIT = Duration.ofSeconds(2);

  /**
   * How long a commit waits before it terminates a blocker that is busy: in effect for ever. Unlike
   * a takeover, a commit does not have to fence out another writer.
   */
  private static final Duration UNLIMITED_WAIT = Duration.ofDays(1);

  /** The timeout of one poll, so that a dead connection does not use up the whole wait. */
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(5);

  private final Dialect.Connections pool;
  private final Watchdog watchdog;

  HeadLock(Dialect.Connections pool, Watchdog watchdog) {
    this.pool = pool;
    this.watchdog = watchdog;
  }

  @Override
  public Watchdog.Guard watch(BoundedConnection waiting, Deadline deadline) throws SQLException {
    return watch(waiting, deadline, BUSY_WAIT);
  }

  @Override
  public Watchdog.Guard watchCommit(BoundedConnection waiting, Deadline deadline)
      throws SQLException {
    return watch(waiting, deadline, UNLIMITED_WAIT);
  }

  private Watchdog.Guard watch(BoundedConnection waiting, Deadline deadline, Duration work)
      throws SQLException {
    int pid = waiting.backend(deadline, PoolerProbe::backend);
    CountDownLatch done = new CountDownLatch(1);
    Watchdog.Guard start =
        watchdog.after(
            deadline.atMost(IDLE_WAIT),
            () ->
                Daemons.start(
                    "registrar-jdbc-head-lock",
                    () -> terminateBlockers(pid, deadline, Deadline.after(work), done)));
    return () -> {
      start.close();
      done.countDown();
    };
  }

  private void terminateBlockers(int pid, Deadline deadline, Deadline work, CountDownLatch done) {
    Deadline logAfter = Deadline.after(BUSY_WAIT);
    Set<String> logged = new HashSet<>();
    try {
      do {
        try {
          for (BlockingBackend holder : end(pid, work, deadline.atMost(POLL_TIMEOUT), done)) {
            if (logAfter.hasPassed() && logged.add(holder.advice())) {
              Reports.add(() -> LOG.warn("{}", holder.advice()));
            }
          }
        } catch (SQLException e) {
          if (logged.add(SqlFailures.reason(e))) {
            Reports.add(
                () ->
                    LOG.warn(
                        "Could not find out which process holds the registry's head: {}",
                        SqlFailures.reason(e)));
          }
        }
      } while (!done.await(IDLE_WAIT.toMillis(), TimeUnit.MILLISECONDS) && !deadline.hasPassed());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Terminates the eligible blockers and returns the rest. */
  private List<BlockingBackend> end(int pid, Deadline work, Deadline deadline, CountDownLatch done)
      throws SQLException {
    try (BoundedConnection connection = pool.get(deadline)) {
      // Getting a connection from the pool may have taken so long that the watched statement has
      // finished. Its backend may then be doing other work, whose blockers we must not terminate.
      if (done.getCount() == 0) {
        return List.of();
      }
      List<BlockingBackend> left = new ArrayList<>();
      for (BlockingBackend holder :
          connection.query(deadline, handle -> BlockingBackend.find(handle, pid))) {
        boolean unwanted =
            switch (holder.doing()) {
              case NOTHING -> true;
              case WORKING -> work.hasPassed();
              case COMMITTING, BACKGROUND, HIDDEN, PREPARED -> false;
            };
        if (!unwanted || !end(holder, pid, connection, deadline)) {
          left.add(holder);
        }
      }
      return left;
    }
  }

  /** Returns false if permission is denied or the backend's activity has changed. */
  private static boolean end(
      BlockingBackend holder, int pid, BoundedConnection connection, Deadline deadline)
      throws SQLException {
    try {
      boolean ended = connection.query(deadline, handle -> holder.end(handle, pid));
      if (ended) {
        Reports.add(() -> LOG.warn("{} held the registry's head, and was terminated.", holder));
      }
      return ended;
    } catch (SQLException e) {
      if (PostgresFailures.isNotPermitted(e)) {
        return false;
      }
      throw e;
    }
  }
}
