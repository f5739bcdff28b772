package io.registrar.jdbc;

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
 * Ends whoever keeps us from the head's row. A server works on a commit whose last bytes have not
 * come, and holds the row for a master that may be stopped, or cut off, for ever.
 *
 * <p>May be used by any thread.
 */
final class HeadLock {
  private static final Logger LOG = LoggerFactory.getLogger(HeadLock.class);

  /** How long one that waits for its client is let be, and how often we look. */
  private static final Duration PATIENCE = Duration.ofMillis(200);

  /**
   * How long a busy backend is spared, where a takeover or a resolution waits for it; and how long
   * one that is not ended may hold the row before the log says who it is.
   */
  private static final Duration WORK = Duration.ofSeconds(2);

  /** The same where a commit does: longer than any takes. It has nobody to fence. */
  private static final Duration ANY_WORK = Duration.ofDays(1);

  /** How long one look may take: on a connection that is lost it would last as long as the wait. */
  private static final Duration LOOK = Duration.ofSeconds(5);

  private final ReadPool pool;
  private final Watchdog watchdog;

  HeadLock(ReadPool pool, Watchdog watchdog) {
    this.pool = pool;
    this.watchdog = watchdog;
  }

  /**
   * Watches over a takeover or a resolution, until the guard is closed.
   *
   * @param waiting on which it is about to run
   */
  Watchdog.Guard watch(BoundedConnection waiting, Deadline deadline) throws SQLException {
    return watch(waiting, deadline, WORK);
  }

  /** Watches over a commit: whoever holds the row and works is let be. */
  Watchdog.Guard watchCommit(BoundedConnection waiting, Deadline deadline) throws SQLException {
    return watch(waiting, deadline, ANY_WORK);
  }

  private Watchdog.Guard watch(BoundedConnection waiting, Deadline deadline, Duration work)
      throws SQLException {
    int pid = waiting.backend(deadline);
    CountDownLatch done = new CountDownLatch(1);
    Watchdog.Guard start =
        watchdog.after(
            deadline.atMost(PATIENCE),
            () -> startBreaker(() -> terminateBlockers(pid, deadline, Deadline.after(work), done)));
    return () -> {
      start.close();
      done.countDown();
    };
  }

  private static void startBreaker(Runnable task) {
    Thread breaker = new Thread(task, "registrar-jdbc-head-lock");
    breaker.setDaemon(true);
    breaker.start();
  }

  private void terminateBlockers(int pid, Deadline deadline, Deadline work, CountDownLatch done) {
    Deadline silence = Deadline.after(WORK);
    Set<String> told = new HashSet<>();
    try {
      do {
        try {
          for (BlockingBackend holder : end(pid, work, deadline.atMost(LOOK), done)) {
            if (silence.hasPassed() && told.add(holder.advice())) {
              LOG.warn("{}", holder.advice());
            }
          }
        } catch (SQLException e) {
          if (told.add(SqlFailures.reason(e))) {
            LOG.warn("Looking who holds the registry's head failed: {}", SqlFailures.reason(e));
          }
        }
      } while (!done.await(PATIENCE.toMillis(), TimeUnit.MILLISECONDS) && !deadline.hasPassed());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Ends who may be ended; the others. */
  private List<BlockingBackend> end(int pid, Deadline work, Deadline deadline, CountDownLatch done)
      throws SQLException {
    try (BoundedConnection connection = pool.borrow(deadline)) {
      // Once the statement is through, its process may do other things, and is none of ours to
      // free; and a connection may have been long in coming.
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

  /** False if we may not, or it has gone on to something else. */
  private static boolean end(
      BlockingBackend holder, int pid, BoundedConnection connection, Deadline deadline)
      throws SQLException {
    try {
      boolean ended = connection.query(deadline, handle -> holder.end(handle, pid));
      if (ended) {
        LOG.warn("{} held the registry's head, and was ended.", holder);
      }
      return ended;
    } catch (SQLException e) {
      if (SqlFailures.isNotPermitted(e)) {
        return false;
      }
      throw e;
    }
  }
}
