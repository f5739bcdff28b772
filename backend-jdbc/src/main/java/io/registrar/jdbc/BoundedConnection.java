package io.registrar.jdbc;

import io.registrar.spi.support.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.jdbi.v3.core.ConnectionFactory;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.statement.ColonPrefixSqlParser;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection each use of which ends in time: the server gives up the statement, and if it does
 * not even say so, the connection is aborted. Driven by one thread; {@link #abort} by any.
 */
final class BoundedConnection implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BoundedConnection.class);

  /** Of a deadline's length, what the server may take; the rest is for its answer. */
  private static final int SERVER_PERCENT = 80;

  /** The connection that {@link #JDBI} is about to open a handle on, for this thread. */
  private static final ThreadLocal<Connection> LENT = new ThreadLocal<>();

  /**
   * One for all connections: it keeps the statements that it has parsed, and to make another one
   * costs as much as a read.
   */
  private static final Jdbi JDBI =
      Jdbi.create(new Lending()).setSqlParser(new ColonPrefixSqlParser());

  private final Connection connection;
  private final Watchdog watchdog;
  private long statementMillis;
  private int backend;
  private volatile long heard = System.nanoTime();

  BoundedConnection(Connection connection, Watchdog watchdog) {
    this.connection = connection;
    this.watchdog = watchdog;
  }

  /**
   * Which process of the server serves this connection. Asked of the server itself: what the driver
   * was told at the login is a pooler's invention where there is one.
   */
  int backend(Deadline deadline) throws SQLException {
    if (backend == 0) {
      try (Watchdog.Guard guard = watchdog.guard(connection, deadline)) {
        backend = PoolerProbe.backend(connection);
      }
    }
    return backend;
  }

  /** For how long nothing has come from the server. */
  Duration quietFor() {
    return Duration.ofNanos(System.nanoTime() - heard);
  }

  /** Asks the server for a sign of life; false if none comes in time. */
  boolean answers(Deadline deadline) {
    try (Watchdog.Guard guard = watchdog.guard(connection, deadline)) {
      boolean alive = connection.isValid(0);
      heard = System.nanoTime();
      return alive;
    } catch (SQLException e) {
      LOG.debug("no sign of life: {}", e.getMessage());
      return false;
    }
  }

  /** Runs a call over JDBC. */
  <T, X extends Exception> T call(Deadline deadline, Call<Connection, T, X> call)
      throws SQLException, X {
    try (Watchdog.Guard guard = watchdog.guard(connection, deadline)) {
      limitStatements(deadline);
      T result = call.on(connection);
      heard = System.nanoTime();
      return result;
    }
  }

  /** Runs a call through Jdbi. */
  <T, X extends Exception> T query(Deadline deadline, Call<Handle, T, X> call)
      throws SQLException, X {
    try (Watchdog.Guard guard = watchdog.guard(connection, deadline)) {
      limitStatements(deadline);
      try (Handle handle = handle()) {
        T result = call.on(handle);
        heard = System.nanoTime();
        return result;
      } catch (JdbiException e) {
        throw SqlFailures.sqlOf(e);
      }
    }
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
    // A round trip, so not for the microseconds in which two calls of the same timeout differ.
    if (Math.abs(millis - statementMillis) * 10 > statementMillis) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("set statement_timeout = " + millis);
      }
      statementMillis = millis;
    }
  }

  boolean isClosed() {
    try {
      return connection.isClosed();
    } catch (SQLException e) {
      return true;
    }
  }

  /** Ends the call in progress, if there is one, and the connection. */
  void abort() {
    Watchdog.abort(connection);
  }

  /** Takes leave of the server, or gives the connection back to where it came from. */
  @Override
  public void close() {
    try {
      connection.close();
    } catch (SQLException e) {
      // It was lost or aborted, and whoever used it has been told; it must not hide that.
      LOG.debug("a connection was closed that had ended: {}", e.getMessage());
    }
  }

  /** Something done on a connection. */
  @FunctionalInterface
  interface Call<C, T, X extends Exception> {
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
