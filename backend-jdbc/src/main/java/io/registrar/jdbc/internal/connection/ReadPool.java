package io.registrar.jdbc.internal.connection;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.pool.HikariPool;
import io.registrar.internal.base.message.Causes;
import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.Watchdog;
import io.registrar.spi.RegistryName;
import io.registrar.spi.support.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pooled connections for short tasks: reads, elections and finding blockers. HikariCP's pool is
 * used directly, so that borrowing can honour the caller's deadline.
 *
 * <p>Connections are opened on demand and closed after an idle period. Thread-safe.
 */
final class ReadPool implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReadPool.class);
  private static final long IDLE_MILLIS = TimeUnit.MINUTES.toMillis(1);

  private static final long SLICE_MILLIS = 500;

  /**
   * The timeout for validating an idle connection, regardless of the borrower's deadline.
   * HikariCP's minimum is one second.
   */
  private static final long VALIDATION_MILLIS = 1000;

  private final PrimaryDataSource source;
  private final HikariPool pool;
  private final Primary primary;
  private final Watchdog watchdog;
  private final AtomicInteger borrowing = new AtomicInteger();
  private final Map<Connection, AtomicLong> limits =
      Collections.synchronizedMap(new WeakHashMap<>());
  private volatile boolean closed;

  ReadPool(RegistryName registry, Primary primary, Watchdog watchdog, JdbcSettings settings) {
    this.primary = primary;
    this.watchdog = watchdog;
    source =
        new PrimaryDataSource(
            primary, settings.connectTimeout(), () -> !closed && borrowing.get() > 0);
    HikariConfig config = new HikariConfig();
    config.setPoolName("registrar-jdbc-" + registry);
    config.setDataSource(source);
    config.setMaximumPoolSize(settings.poolSize());
    config.setMinimumIdle(0);
    config.setIdleTimeout(IDLE_MILLIS);
    config.setValidationTimeout(VALIDATION_MILLIS);
    config.setInitializationFailTimeout(-1);
    // What each session has anyway. Unless it is told, the pool asks its first connection, and if
    // that answer is lost, it sets an invalid level on every later one and can never lend again.
    config.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
    BriefConnectionErrors.applyTo(config);
    config.validate();
    pool = new HikariPool(config);
  }

  /** Borrows a connection; closing it gives it back, unless it was aborted. */
  BoundedConnection borrow(Deadline deadline) throws SQLException {
    borrowing.incrementAndGet();
    try {
      return await(deadline);
    } finally {
      borrowing.decrementAndGet();
    }
  }

  private BoundedConnection await(Deadline deadline) throws SQLException {
    while (true) {
      if (closed) {
        throw new SQLException("the pool was closed", "08003");
      }
      try {
        // Wait in slices, because closing the pool does not wake waiting threads.
        long millis = Math.min(SLICE_MILLIS, deadline.timeoutMillis());
        Connection connection = pool.getConnection(millis);
        if (!primary.isReplaced(connection)) {
          Connection session = connection.unwrap(Connection.class);
          AtomicLong limit = limits.computeIfAbsent(session, it -> new AtomicLong());
          return new BoundedConnection(connection, primary.dialect(), watchdog, limit);
        }
        pool.evictConnection(connection);
      } catch (SQLTransientConnectionException e) {
        if (deadline.hasPassed()) {
          throw explained(e);
        }
      }
    }
  }

  /** Adds the data source's last failure, since the pool reports only a timeout. */
  private SQLException explained(SQLException e) {
    return source
        .failure()
        .<SQLException>map(
            why -> new SQLTransientConnectionException(Causes.message(e), why.getSQLState(), why))
        .orElse(e);
  }

  /** Closes the idle connections, and the others when they are given back. Does not block. */
  void renew() {
    pool.softEvictConnections();
  }

  @Override
  public void close() {
    closed = true;
    try {
      pool.shutdown();
    } catch (InterruptedException e) {
      LOG.warn("interrupted while closing connections; they will close on their own");
      Thread.currentThread().interrupt();
    }
  }
}
