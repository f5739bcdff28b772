package io.registrar.jdbc.internal.session;

import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.connection.Database;
import io.registrar.jdbc.internal.connection.WriteConnection;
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
 * Maintains a session's write connection. An idle connection is probed, so that firewalls and load
 * balancers do not drop it. If the probe fails, the connection is replaced before anything is sent.
 *
 * <p>Driven by one thread at a time; {@link #end} by any.
 */
final class ReconnectingWriter {
  /** The idle time before a probe. Some load balancers drop a connection within 30 seconds. */
  static final Duration QUIET = Duration.ofSeconds(3);

  /** The probe's timeout. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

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
   * The write connection. Retries until the deadline while no server is reachable, so that a
   * restart or failover causes only a delay.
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
        boolean tryAgain =
            SqlFailures.isOutage(database.dialect(), e) && !Thread.currentThread().isInterrupted();
        if (!tryAgain || deadline.left().toNanos() <= PAUSE_NANOS) {
          throw e;
        }
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  /** Probes the connection if it is idle, and returns the delay until the next probe. */
  Duration keepAlive(Deadline deadline) {
    WriteConnection quiet = held;
    if (quiet == null) {
      return QUIET;
    }
    Duration left = QUIET.minus(quiet.connection().idleTime());
    if (!quiet.isClosed() && left.compareTo(Duration.ZERO) > 0) {
      return left;
    }
    if (quiet.isClosed() || !quiet.connection().ping(deadline.atMost(PROBE_TIMEOUT))) {
      LOG.info("The idle connection to {} was lost, and will be reopened.", database.address());
      drop();
    }
    return QUIET;
  }

  /** Replaces a lost connection. */
  void replace(Optional<WriteConnection> by) {
    drop();
    held = by.orElse(null);
    if (ended) {
      drop();
    }
  }

  /** Aborts the connection; the next use reconnects. */
  void drop() {
    WriteConnection lost = held;
    if (lost != null) {
      lost.abort();
      held = null;
    }
  }

  /** Aborts any call in progress and prevents reconnection. */
  void end() {
    ended = true;
    drop();
  }

  /** Closes the connection gracefully. */
  void close() {
    WriteConnection idle = held;
    if (idle != null) {
      idle.close();
      held = null;
    }
  }
}
