package io.registrar.jdbc;

import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a session writes on, whatever becomes of its connections. One that has been quiet is asked
 * for a sign of life, which keeps firewalls and balancers on the way from forgetting it; one that
 * gives none was lost, and is replaced before anything is sent on it.
 *
 * <p>Driven by one thread at a time; {@link #end} by any.
 */
final class ReconnectingWriter {
  /** After how long: the most impatient balancers forget a connection within half a minute. */
  static final Duration QUIET = Duration.ofSeconds(3);

  /** How long a sign of life may take. */
  private static final Duration SIGN = Duration.ofSeconds(2);

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final Logger LOG = LoggerFactory.getLogger(ReconnectingWriter.class);

  private final Database database;
  private volatile @Nullable WriteConnection held;
  private volatile boolean ended;

  ReconnectingWriter(Database database, WriteConnection first) {
    this.database = database;
    this.held = first;
  }

  /**
   * The connection to write on. While no server can be reached it tries again until the deadline:
   * one that is being started again, or replaced, costs time alone.
   */
  WriteConnection get(Deadline deadline) throws SQLException {
    keepAlive(deadline);
    while (true) {
      if (ended) {
        throw new SQLException("the session was closed", "08003");
      }
      WriteConnection usable = held;
      if (usable != null) {
        return usable;
      }
      try {
        replace(Optional.of(database.writer(deadline)));
      } catch (SQLException e) {
        boolean tryAgain = SqlFailures.isOutage(e) && !Thread.currentThread().isInterrupted();
        if (!tryAgain || deadline.left().toNanos() <= PAUSE_NANOS) {
          throw e;
        }
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  /** Asks one that has been quiet for a sign of life; how soon to do it again. */
  Duration keepAlive(Deadline deadline) {
    WriteConnection quiet = held;
    if (quiet == null) {
      return QUIET;
    }
    Duration left = QUIET.minus(quiet.connection().quietFor());
    if (!quiet.isClosed() && left.compareTo(Duration.ZERO) > 0) {
      return left;
    }
    if (quiet.isClosed() || !quiet.connection().answers(deadline.atMost(SIGN))) {
      LOG.info("The quiet connection to {} was lost, and is made anew.", database.address());
      drop();
    }
    return QUIET;
  }

  /** Puts another in the place of one that was lost. */
  void replace(Optional<WriteConnection> by) {
    drop();
    held = by.orElse(null);
    if (ended) {
      drop();
    }
  }

  /** Ends the connection, whatever is going on there; the next use makes another. */
  void drop() {
    WriteConnection lost = held;
    if (lost != null) {
      lost.abort();
      held = null;
    }
  }

  /** Ends the call that is under way, and gives no connection any more. */
  void end() {
    ended = true;
    drop();
  }

  /** Takes leave of the server. */
  void close() {
    WriteConnection idle = held;
    if (idle != null) {
      idle.close();
      held = null;
    }
  }
}
