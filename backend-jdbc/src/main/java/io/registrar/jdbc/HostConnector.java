package io.registrar.jdbc;

import io.registrar.disk.SavedText;
import io.registrar.spi.RegistryName;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jdbi.v3.core.JdbiException;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.postgresql.jdbc.PgConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs in to a host within a deadline, and configures the session independently of the server's
 * defaults. Thread-safe.
 */
final class HostConnector {
  /** What pipes have given as passwords: they cannot be read again for the next login. */
  private static final Map<Path, List<String>> PIPED = new HashMap<>();

  private static final Logger LOG = LoggerFactory.getLogger(HostConnector.class);
  private static final Driver DRIVER = new Driver();

  private final RegistryName registry;
  private final JdbcSettings settings;
  private final Watchdog watchdog;
  private final Set<String> warnedOfReadOnly = ConcurrentHashMap.newKeySet();

  HostConnector(RegistryName registry, JdbcSettings settings, Watchdog watchdog) {
    this.registry = registry;
    this.settings = settings;
    this.watchdog = watchdog;
  }

  /**
   * @param connection with the login's network timeout removed
   * @param server the state that the server reported
   */
  record Login(Connection connection, ServerState server) {
    /** Closes a connection that will not be used. */
    void discard() {
      try {
        connection.close();
      } catch (SQLException e) {
        LOG.debug("closing a broken connection failed: {}", e.getMessage());
      }
    }
  }

  /** Opens a connection without checking whether the server may be used. */
  Login connect(DatabaseAddress host, Deadline deadline) throws SQLException {
    PgConnection connection = logIn(host, deadline);
    try (Watchdog.Guard guard = watchdog.guard(connection, deadline)) {
      // The socket timeout covered only the login; from now on the watchdog bounds every call.
      connection.setNetworkTimeout(Runnable::run, 0);
      if (!SessionSetup.apply(connection)) {
        warnedOfReadOnly.remove(host.url());
      } else if (warnedOfReadOnly.add(host.url())) {
        LOG.warn(
            "default_transaction_read_only is on at {}, but masters override it and write. To keep"
                + " them from writing, stop them, or ALTER ROLE ... NOLOGIN and end its sessions.",
            host);
      }
      return new Login(connection, ServerProbe.ask(connection));
    } catch (SQLException | JdbiException | Error e) {
      Watchdog.abort(connection);
      throw e;
    }
  }

  private PgConnection logIn(DatabaseAddress host, Deadline deadline) throws SQLException {
    if (deadline.hasPassed()) {
      throw new SQLException("no time was left to log in", "08001");
    }
    Connection connection;
    try {
      connection = DRIVER.connect(host.url(), properties(deadline));
    } catch (SQLException e) {
      // The driver always sends the JVM's zone, which overrides any that the URL's options give.
      if ("22023".equals(e.getSQLState()) && SqlFailures.reason(e).contains("TimeZone")) {
        throw new UnfitServerException(
            UnfitServerException.Reason.SETTINGS,
            SqlFailures.reason(e)
                + "; it does not know this JVM's time zone: start java with -Duser.timezone=UTC");
      }
      throw e;
    }
    if (connection == null) {
      throw new SQLException("the driver does not accept " + host, "08001");
    }
    return connection.unwrap(PgConnection.class);
  }

  private Properties properties(Deadline deadline) throws SQLException {
    Properties properties = new Properties();
    settings.user().ifPresent(user -> PGProperty.USER.set(properties, user));
    if (settings.passwordFile().isPresent()) {
      PGProperty.PASSWORD.set(properties, readPassword(settings.passwordFile().get()));
    } else if (settings.passwordSupply().isPresent()) {
      PGProperty.PASSWORD.set(properties, settings.passwordSupply().get().get(deadline));
    }
    String seconds = Long.toString(1 + deadline.timeoutMillis() / 1000);
    PGProperty.LOGIN_TIMEOUT.set(
        properties, String.format(Locale.ROOT, "%.3f", deadline.timeoutMillis() / 1000.0));
    PGProperty.CONNECT_TIMEOUT.set(properties, seconds);
    PGProperty.SOCKET_TIMEOUT.set(properties, seconds);
    PGProperty.SOCKET_FACTORY.set(properties, EndableSockets.class.getName());
    PGProperty.TCP_KEEP_ALIVE.set(properties, true);
    PGProperty.PREPARE_THRESHOLD.set(properties, 1);
    PGProperty.ASSUME_MIN_SERVER_VERSION.set(properties, "12");
    PGProperty.APPLICATION_NAME.set(properties, "registrar " + registry);
    return properties;
  }

  private static String readPassword(Path file) throws SQLException {
    try {
      List<String> lines = Files.isRegularFile(file) ? SavedText.lines(file) : readOnce(file);
      return lines.isEmpty() ? "" : lines.get(0);
    } catch (IOException e) {
      throw new SQLException(
          "--jdbc_password_file=" + file + " cannot be read: " + e.getClass().getSimpleName(),
          "28000",
          e);
    }
  }

  private static List<String> readOnce(Path pipe) throws IOException {
    synchronized (PIPED) {
      List<String> lines = PIPED.get(pipe);
      if (lines == null) {
        lines = SavedText.lines(pipe);
        PIPED.put(pipe, lines);
      }
      return lines;
    }
  }
}
