package io.registrar.jdbc;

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
 * The way to the {@link Primary} in the form that the pool wants. While a server cannot be reached
 * and somebody waits for it, it tries again and again: the pool itself would pause for up to 5
 * seconds between its attempts, and leave a server unused that is back.
 */
final class PrimaryDataSource implements DataSource {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Primary primary;
  private final Duration timeout;
  private final BooleanSupplier awaited;
  private volatile @Nullable SQLException failure;

  /**
   * @param awaited whether somebody waits for a connection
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
        if (!SqlFailures.isOutage(e)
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
    throw new SQLFeatureNotSupportedException("who logs in is decided by the settings");
  }

  /** How long a login takes is decided by the settings. */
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

  /** It writes no log of its own. */
  @Override
  public void setLogWriter(@Nullable PrintWriter out) {}

  @Override
  public Logger getParentLogger() throws SQLFeatureNotSupportedException {
    throw new SQLFeatureNotSupportedException("it writes no log of its own");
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
