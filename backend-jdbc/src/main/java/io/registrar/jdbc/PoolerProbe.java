package io.registrar.jdbc;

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
 * Finds out whether a pooler stands between a connection and its server, and if so, whether it
 * keeps them together. One that hands out its server sessions by transaction takes away the
 * settings and prepared statements on which all rests, now and then.
 */
final class PoolerProbe {
  private static final Logger LOG = LoggerFactory.getLogger(PoolerProbe.class);

  /** How long a notification is first waited for, and how often twice as long. */
  private static final int FIRST_WAIT_MILLIS = 50;

  private static final int ROUNDS = 7;

  /** So PgBouncer says it, in any language. */
  private static final String UNSUPPORTED = "unsupported startup parameter: ";

  private final Connection connection;
  private final int backend;
  private final String channel = "registrar_" + UUID.randomUUID().toString().replace("-", "");

  private PoolerProbe(Connection connection, int backend) {
    this.connection = connection;
    this.backend = backend;
  }

  /** One that leaves nothing behind in a session that may be another's by then. */
  static Statement statement(Connection connection) throws SQLException {
    Statement statement = connection.createStatement();
    statement.unwrap(PGStatement.class).setPrepareThreshold(0);
    return statement;
  }

  /** Which process of the server answers on this connection. */
  static int backend(Connection connection) throws SQLException {
    return number(connection, "select pg_backend_pid()");
  }

  /**
   * Refuses a pooler that does not keep a server session for each connection.
   *
   * @param connection that was just made
   * @param database for a second one beside it
   * @throws UnfitServerException saying what to set there
   */
  static void requireSessions(Connection connection, Database database, Deadline deadline)
      throws SQLException {
    int backend;
    try (Watchdog.Guard guard = database.watchdog().guard(connection, deadline)) {
      backend = backend(connection);
      if (backend == connection.unwrap(PGConnection.class).getBackendPID()) {
        return; // the server itself said at the login who it is
      }
      try (Connection other = database.logIn(deadline).connection();
          Watchdog.Guard otherGuard = database.watchdog().guard(other, deadline)) {
        new PoolerProbe(connection, backend).requireOwnSession(other);
      }
    }
    LOG.info("{} is reached through a pooler, which keeps sessions.", database.address());
  }

  /** Adds what to do where PgBouncer has refused a login for what it does not know. */
  static SQLException explained(SQLException e) {
    String said = String.valueOf(e.getMessage());
    int at = said.indexOf(UNSUPPORTED);
    if (at < 0) {
      return e;
    }
    String parameter = said.substring(at + UNSUPPORTED.length()).strip();
    return new UnfitServerException(
        UnfitServerException.Reason.SETTINGS,
        "PgBouncer does not know the driver's parameter "
            + parameter
            + ": add it to ignore_startup_parameters there");
  }

  /**
   * A notification reaches a connection on which nothing is asked only if a server session belongs
   * to it: that is certain. So is the opposite where another process of the server answers now, or
   * the same one answers somebody else. What neither shows in seconds is taken for the opposite.
   */
  private void requireOwnSession(Connection other) throws SQLException {
    run("listen " + channel);
    int wait = FIRST_WAIT_MILLIS;
    for (int round = 0; round < ROUNDS; round++, wait *= 2) {
      String word = Integer.toString(round);
      int elsewhere =
          number(
              other, "select pg_backend_pid() from pg_notify('" + channel + "', '" + word + "')");
      if (elsewhere == backend) {
        throw transactionsAlone();
      }
      if (hears(word, wait)) {
        run("unlisten " + channel);
        return;
      }
      if (backend(connection) != backend) {
        throw transactionsAlone();
      }
    }
    throw transactionsAlone();
  }

  /** An earlier word may come late, with the answer to a question, and proves nothing. */
  private boolean hears(String word, int millis) throws SQLException {
    PGConnection quiet = connection.unwrap(PGConnection.class);
    Deadline deadline = Deadline.after(Duration.ofMillis(millis));
    while (!deadline.hasPassed()) {
      PGNotification[] heard = quiet.getNotifications(deadline.timeoutMillis());
      if (heard != null && Arrays.stream(heard).anyMatch(one -> one.getParameter().equals(word))) {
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

  private static UnfitServerException transactionsAlone() {
    return new UnfitServerException(
        UnfitServerException.Reason.SETTINGS,
        "a pooler on the way hands out its server sessions by transaction, and with them settings"
            + " and prepared statements get lost: set pool_mode = session for this database or"
            + " user in PgBouncer, or connect to the server itself");
  }
}
