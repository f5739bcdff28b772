package io.registrar.jdbc.internal.election;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.GrowingPause;
import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.Sql;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.SqlScripts;
import io.registrar.jdbc.internal.connection.Database;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tries what a takeover needs and a candidate's polls do not: a new login, at a primary, with the
 * rights to write the tables. Open connections prove none of it: they outlive a password and a
 * change of address, and on MariaDB and MySQL a right too.
 *
 * <p>Each check has a thread of its own, so that a slow login neither delays a poll nor fails a
 * short campaign. Thread-safe.
 */
final class TakeoverCheck {
  private static final Duration PERIOD = Duration.ofSeconds(5);

  private final Database database;
  private final GrowingPause pause = GrowingPause.forTakeover();
  private Deadline due = Deadline.after(Duration.ZERO);
  private @Nullable Thread running;
  private @Nullable Failed failed;
  private boolean passed;
  private boolean closed;

  TakeoverCheck(Database database) {
    this.database = database;
  }

  /**
   * @param begun when the check began, by {@link System#nanoTime}
   */
  private record Failed(long begun, Exception why) {}

  /**
   * Whether the last check has passed. If not, waits for one that does, until the deadline.
   *
   * @param since when the campaign began; the cause of an earlier check's failure may have ended
   * @throws UnavailableException with the reason why this master could not take over
   */
  synchronized boolean awaitPassed(long since, Deadline deadline)
      throws UnavailableException, InterruptedException {
    while (!passed && !closed && !deadline.hasPassed() && !hasFailedSince(since)) {
      beginIfDue();
      Deadline wake = running == null ? deadline.atMost(due.left()) : deadline;
      TimeUnit.NANOSECONDS.timedWait(this, wake.leftNanos());
    }
    if (failed != null && !closed) {
      throw new UnavailableException(Causes.message(failed.why()), failed.why());
    }
    return passed;
  }

  private boolean hasFailedSince(long since) {
    return failed != null && failed.begun() - since >= 0;
  }

  /** Does not block. */
  synchronized void beginIfDue() {
    if (running == null && !closed && due.hasPassed()) {
      long begun = System.nanoTime();
      Thread thread =
          Daemons.unstarted("registrar-jdbc-check-" + database.registry(), () -> run(begun));
      thread.start();
      running = thread;
    }
  }

  private void run(long begun) {
    String tried = "checking that this master could take over";
    Deadline deadline = Deadline.after(database.settings().connectTimeout().multipliedBy(2));
    Failed failure = new Failed(begun, new UnavailableException(tried + " ended with an error"));
    try (BoundedConnection connection = database.bound(database.logIn(deadline))) {
      connection.call(
          deadline,
          raw -> {
            SqlScripts.execute(raw, database.dialect().sql(Sql.TRY_RIGHTS));
            return true;
          });
      failure = null;
    } catch (SQLException | RuntimeException e) {
      failure = new Failed(begun, SqlFailures.of(tried, database.address(), deadline, e));
    } finally {
      ended(failure);
    }
  }

  private synchronized void ended(@Nullable Failed failure) {
    boolean mended = failed != null && failure == null;
    running = null;
    failed = failure;
    passed = failure == null;
    if (passed) {
      pause.reset();
    }
    due = Deadline.after(passed ? PERIOD : pause.next());
    notifyAll();
    if (mended && !closed) {
      database.renewPool();
    }
  }

  /** Wakes those who wait, and gives a check that is under way the time to log out. */
  void close(Deadline deadline) {
    Thread last;
    synchronized (this) {
      closed = true;
      last = running;
      notifyAll();
    }
    if (last != null) {
      last.interrupt();
      Uninterruptibly.join(deadline, last);
    }
  }
}
