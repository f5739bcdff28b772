package io.registrar.jdbc.internal;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.OutOfMemory;
import io.registrar.spi.support.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aborts connections whose call has not ended in time. A socket's own timeout covers only reads: a
 * write to a server that does not read would hang.
 *
 * <p>Uses one timer thread, which ends once this is closed and no call remains, and a temporary
 * thread per abort. All methods may be called by any thread.
 */
public final class Watchdog implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

  private final ScheduledThreadPoolExecutor timer;

  public Watchdog(String name) {
    timer = Daemons.scheduler(Daemons.named("registrar-jdbc-watchdog-" + name));
    timer.setRemoveOnCancelPolicy(true);
  }

  /**
   * Aborts this connection when the deadline passes, unless the guard was closed before.
   *
   * @throws SQLException the watchdog is closed, so a hung call could not be aborted
   */
  public Guard guard(Connection connection, Deadline deadline) throws SQLException {
    AtomicBoolean decided = new AtomicBoolean();
    Guard planned = after(deadline, OutOfMemory.retrying(() -> abortAsync(connection, decided)));
    return () -> {
      planned.close();
      // A late abort thread must not hit the connection's next user.
      decided.set(true);
    };
  }

  /**
   * Runs a short task when the deadline passes, unless the guard was closed before.
   *
   * @throws SQLException the watchdog is closed
   */
  public Guard after(Deadline deadline, Runnable task) throws SQLException {
    try {
      Future<?> planned = timer.schedule(task, deadline.left().toNanos(), TimeUnit.NANOSECONDS);
      return () -> planned.cancel(false);
    } catch (RejectedExecutionException e) {
      throw new SQLException("the storage was closed before the call began", e);
    }
  }

  /** Aborts on a separate thread, so that a slow abort does not delay other timeouts. */
  private static void abortAsync(Connection connection, AtomicBoolean decided) {
    Runnable end =
        () -> {
          if (decided.compareAndSet(false, true)) {
            abort(connection);
          }
        };
    Daemons.start("registrar-jdbc-abort", end);
  }

  /** Unblocks any call on this connection. The server notices at its next I/O. */
  public static void abort(Connection connection) {
    try {
      connection.abort(Runnable::run);
    } catch (SQLException e) {
      LOG.warn("a connection could not be aborted: {}", Causes.message(e));
    }
  }

  /** Rejects new guards; existing deadlines still fire. */
  @Override
  public void close() {
    timer.shutdown();
  }

  /** Cancels the scheduled action when closed. */
  public interface Guard extends AutoCloseable {
    @Override
    void close();
  }
}
