package io.registrar.jdbc.internal;

import io.registrar.internal.base.message.Causes;
import io.registrar.spi.support.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jdbi.v3.core.ConnectionFactory;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.statement.ColonPrefixSqlParser;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection on which every call has a deadline: the server cancels the statement, and if it does
 * not respond at all, the connection is aborted. Used by one thread; {@link #abort} by any.
 */
public final class BoundedConnection implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BoundedConnection.class);

  /** The server's share of a timeout; the rest is for its response. */
  private static final int SERVER_PERCENT = 80;

  /** The connection that {@link #JDBI} is about to open a handle on, for this thread. */
  private static final ThreadLocal<Connection> LENT = new ThreadLocal<>();

  /**
   * Shared by all connections: it caches parsed statements, and creating one costs as much as a
   * read.
   */
  private static final Jdbi JDBI =
      Jdbi.create(new Lending()).setSqlParser(new ColonPrefixSqlParser());

  private final Connection connection;
  private final Dialect dialect;
  private final Watchdog watchdog;
  private final AtomicLong statementMillis;
  private int backend;
  private volatile long lastResponseNanos = System.nanoTime();

  public BoundedConnection(Connection connection, Dialect dialect, Watchdog watchdog) {
    this(connection, dialect, watchdog, new AtomicLong());
  }

  /** For a pooled session, whose statement timeout outlasts a loan. */
  public BoundedConnection(
      Connection connection, Dialect dialect, Watchdog watchdog, AtomicLong statementMillis) {
    this.statementMillis = statementMillis;
    this.connection = connection;
    this.dialect = dialect;
    this.watchdog = watchdog;
  }

  /** The server's number for this connection, asked for once. */
  public int backend(Deadline deadline, Call<Connection, Integer, RuntimeException> ask)
      throws SQLException {
    if (backend == 0) {
      backend = raw(deadline, ask);
    }
    return backend;
  }

  /** The time since the server last responded. */
  public Duration idleTime() {
    return Duration.ofNanos(System.nanoTime() - lastResponseNanos);
  }

  /** Pings the server; false if it does not respond in time. */
  public boolean ping(Deadline deadline) {
    try (Watchdog.Guard guard = watchdog.guard(connection, deadline)) {
      boolean alive = connection.isValid(0);
      lastResponseNanos = System.nanoTime();
      return alive;
    } catch (SQLException e) {
      LOG.debug("the connection check failed: {}", Causes.message(e));
      return false;
    }
  }

  /** Runs a call over JDBC. */
  public <T, X extends Exception> T call(Deadline deadline, Call<Connection, T, X> call)
      throws SQLException, X {
    try (Watchdog.Guard guard = watchdog.guard(connection, deadline)) {
      limitStatements(deadline);
      T result = call.on(connection);
      lastResponseNanos = System.nanoTime();
      return result;
    } catch (SQLException e) {
      throw failed(e);
    }
  }

  /** As {@link #call}, but leaves no setting in the server's session. */
  public <T> T raw(Deadline deadline, Call<Connection, T, RuntimeException> call)
      throws SQLException {
    try (Watchdog.Guard guard = watchdog.guard(connection, deadline)) {
      return call.on(connection);
    }
  }

  /** Runs a call through Jdbi. */
  public <T, X extends Exception> T query(Deadline deadline, Call<Handle, T, X> call)
      throws SQLException, X {
    return query(deadline, true, call);
  }

  /** As {@link #query}, but saves a request by keeping any server timeout of 250 ms or more. */
  public <T, X extends Exception> T glance(Deadline deadline, Call<Handle, T, X> call)
      throws SQLException, X {
    return query(deadline, statementMillis.get() < 250, call);
  }

  private <T, X extends Exception> T query(
      Deadline deadline, boolean limit, Call<Handle, T, X> call) throws SQLException, X {
    try (Watchdog.Guard guard = watchdog.guard(connection, deadline)) {
      if (limit) {
        limitStatements(deadline);
      }
      try (Handle handle = handle()) {
        T result = call.on(handle);
        lastResponseNanos = System.nanoTime();
        return result;
      } catch (JdbiException e) {
        throw SqlFailures.sqlOf(e);
      }
    } catch (SQLException e) {
      throw failed(e);
    }
  }

  /** A server that was demoted keeps its connections open, and the pool would lend them again. */
  private SQLException failed(SQLException thrown) {
    SQLException e = dialect.explained(thrown);
    if (SqlFailures.isOutage(dialect, SqlFailures.sqlOf(e)) && !isClosed()) {
      abort();
    }
    return e;
  }

  private Handle handle() {
    LENT.set(connection);
    try {
      return JDBI.open();
    } finally {
      LENT.remove();
    }
  }

  private void limitStatements(Deadline deadline) throws SQLException {
    long millis = Math.max(1, deadline.length().toMillis() * SERVER_PERCENT / 100);
    // This costs a round trip, so ignore small differences between calls with the same timeout.
    if (Math.abs(millis - statementMillis.get()) * 10 > statementMillis.get()) {
      try (Statement statement = connection.createStatement()) {
        statement.execute(dialect.limitStatements(millis));
      }
      statementMillis.set(millis);
    }
  }

  public boolean isClosed() {
    try {
      return connection.isClosed();
    } catch (SQLException e) {
      return true;
    }
  }

  /** Aborts the call in progress, if there is one, and the connection. */
  public void abort() {
    Watchdog.abort(connection);
  }

  /** Closes the connection gracefully, or returns it to its pool. */
  @Override
  public void close() {
    try {
      connection.close();
    } catch (SQLException e) {
      // The caller already has the failure that broke the connection; do not mask it.
      LOG.debug("closing a broken connection failed: {}", Causes.message(e));
    }
  }

  /** Something done on a connection. */
  @FunctionalInterface
  public interface Call<C, T, X extends Exception> {
    T on(C connection) throws SQLException, X;
  }

  /** Lends a connection to a handle, which does not close it. */
  private static final class Lending implements ConnectionFactory {
    @Override
    public Connection openConnection() {
      return LENT.get();
    }

    @Override
    public void closeConnection(Connection lent) {}
  }
}
