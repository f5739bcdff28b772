package io.registrar.jdbc.internal.connection;

import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.spi.support.Deadline;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Adapts {@link Primary} to the pool. Keeps retrying while the server is unreachable and a borrower
 * is waiting. The pool itself would back off for up to 5 seconds, leaving a recovered server
 * unused.
 */
final class PrimaryDataSource implements DataSource {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Primary primary;
  private final Duration timeout;
  private final BooleanSupplier awaited;
  private volatile @Nullable SQLException failure;

  /**
   * @param awaited whether a borrower waits for a connection
   */
  PrimaryDataSource(Primary primary, Duration timeout, BooleanSupplier awaited) {
    this.primary = primary;
    this.timeout = timeout;
    this.awaited = awaited;
  }

  @Override
  public Connection getConnection() throws SQLException {
    while (true) {
      try {
        Connection connection = primary.connect(Deadline.after(timeout)).connection();
        failure = null;
        return connection;
      } catch (SQLException e) {
        failure = e;
        if (!SqlFailures.isOutage(primary.dialect(), e)
            || !awaited.getAsBoolean()
            || Thread.currentThread().isInterrupted()) {
          throw e;
        }
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /** Why the last login failed; empty if it succeeded. */
  Optional<SQLException> failure() {
    return Optional.ofNullable(failure);
  }

  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    throw new SQLFeatureNotSupportedException("the credentials come from the storage settings");
  }

  /** Ignored: the login timeout comes from the storage settings. */
  @Override
  public void setLoginTimeout(int seconds) {}

  @Override
  public int getLoginTimeout() {
    return Math.toIntExact(timeout.toSeconds());
  }

  @Override
  public @Nullable PrintWriter getLogWriter() {
    return null;
  }

  /** Ignored: this data source does not log. */
  @Override
  public void setLogWriter(@Nullable PrintWriter out) {}

  @Override
  public Logger getParentLogger() throws SQLFeatureNotSupportedException {
    throw new SQLFeatureNotSupportedException("this data source has no logger");
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    return type.cast(this);
  }

  @Override
  public boolean isWrapperFor(Class<?> type) {
    return type.isInstance(this);
  }
}
