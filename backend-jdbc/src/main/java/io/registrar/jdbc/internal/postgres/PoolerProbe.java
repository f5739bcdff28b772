package io.registrar.jdbc.internal.postgres;

import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.UnfitServerException;
import io.registrar.jdbc.internal.Watchdog;
import io.registrar.spi.support.Deadline;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.UUID;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.postgresql.PGStatement;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a connection pooler, and checks that it uses session pooling. Transaction pooling
 * intermittently loses the settings and prepared statements that this backend relies on.
 */
final class PoolerProbe {
  private static final Logger LOG = LoggerFactory.getLogger(PoolerProbe.class);

  /** The first wait for a notification; it doubles in each round. */
  private static final int FIRST_WAIT_MILLIS = 50;

  private static final int ROUNDS = 7;

  /** PgBouncer's message, which is not localized. */
  private static final String UNSUPPORTED = "unsupported startup parameter: ";

  private final Connection connection;
  private final int backend;
  private final String channel = "registrar_" + UUID.randomUUID().toString().replace("-", "");

  private PoolerProbe(Connection connection, int backend) {
    this.connection = connection;
    this.backend = backend;
  }

  /** An unprepared statement, which leaves no state in a server session that may be reassigned. */
  static Statement statement(Connection connection) throws SQLException {
    Statement statement = connection.createStatement();
    statement.unwrap(PGStatement.class).setPrepareThreshold(0);
    return statement;
  }

  /** The pid of the backend that serves this connection. */
  static int backend(Connection connection) throws SQLException {
    return number(connection, "select pg_backend_pid()");
  }

  /**
   * Refuses a pooler that does not keep a server session for each connection.
   *
   * @param connection that was just made
   * @param logins for opening a second connection
   * @throws UnfitServerException saying what to set there
   */
  static void requireSessions(
      Connection connection,
      DatabaseAddress address,
      Dialect.Connections logins,
      Watchdog watchdog,
      Deadline deadline)
      throws SQLException {
    int backend;
    try (Watchdog.Guard guard = watchdog.guard(connection, deadline)) {
      backend = backend(connection);
      if (backend == connection.unwrap(PGConnection.class).getBackendPID()) {
        return; // no pooler: the login reported the real pid
      }
      try (BoundedConnection other = logins.get(deadline)) {
        new PoolerProbe(connection, backend).requireOwnSession(other, deadline);
      }
    }
    LOG.info("{} is reached through a pooler in session mode.", address);
  }

  /** Adds advice if PgBouncer rejected the login because of an unknown parameter. */
  static SQLException explained(SQLException e) {
    String message = String.valueOf(e.getMessage());
    int at = message.indexOf(UNSUPPORTED);
    if (at < 0) {
      return e;
    }
    String parameter = message.substring(at + UNSUPPORTED.length()).strip();
    return new UnfitServerException(
        UnfitServerException.Reason.SETTINGS,
        "PgBouncer does not know the driver's parameter "
            + parameter
            + ": add it to ignore_startup_parameters there");
  }

  /**
   * A notification on an idle connection proves that the connection owns a server session. A
   * changed backend, or the same backend serving another connection, proves transaction pooling. If
   * neither is seen within seconds, transaction pooling is assumed.
   */
  private void requireOwnSession(BoundedConnection other, Deadline deadline) throws SQLException {
    run("listen " + channel);
    int wait = FIRST_WAIT_MILLIS;
    for (int round = 0; round < ROUNDS; round++, wait *= 2) {
      String payload = Integer.toString(round);
      String notify =
          "select pg_backend_pid() from pg_notify('" + channel + "', '" + payload + "')";
      int elsewhere = other.raw(deadline, raw -> number(raw, notify));
      if (elsewhere == backend) {
        throw transactionPooling();
      }
      if (receives(payload, wait)) {
        run("unlisten " + channel);
        return;
      }
      if (backend(connection) != backend) {
        throw transactionPooling();
      }
    }
    throw transactionPooling();
  }

  /** An earlier round's payload may arrive late, with a query's result, and proves nothing. */
  private boolean receives(String payload, int millis) throws SQLException {
    PGConnection quiet = connection.unwrap(PGConnection.class);
    Deadline deadline = Deadline.after(Duration.ofMillis(millis));
    while (!deadline.hasPassed()) {
      PGNotification[] received = quiet.getNotifications(deadline.timeoutMillis());
      if (received != null
          && Arrays.stream(received).anyMatch(one -> one.getParameter().equals(payload))) {
        return true;
      }
    }
    return false;
  }

  private void run(String sql) throws SQLException {
    try (Statement statement = statement(connection)) {
      statement.execute(sql);
    }
  }

  private static int number(Connection connection, String sql) throws SQLException {
    try (Statement statement = statement(connection);
        ResultSet row = statement.executeQuery(sql)) {
      row.next();
      return row.getInt(1);
    }
  }

  private static UnfitServerException transactionPooling() {
    return new UnfitServerException(
        UnfitServerException.Reason.SETTINGS,
        "a connection pooler uses transaction pooling, which loses settings and prepared"
            + " statements: set pool_mode = session for this database or user in PgBouncer, or"
            + " connect directly to the server");
  }
}
