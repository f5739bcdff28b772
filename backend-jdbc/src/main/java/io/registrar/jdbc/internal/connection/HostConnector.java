package io.registrar.jdbc.internal.connection;

import io.registrar.internal.base.disk.SavedText;
import io.registrar.internal.base.message.Causes;
import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.Watchdog;
import io.registrar.spi.RegistryName;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs in to a host within a deadline, and configures the session independently of the server's
 * defaults. Thread-safe.
 */
public final class HostConnector {
  /** What pipes have given as passwords: they cannot be read again for the next login. */
  private static final Map<Path, List<String>> PIPED = new HashMap<>();

  private static final Logger LOG = LoggerFactory.getLogger(HostConnector.class);

  private final RegistryName registry;
  private final JdbcSettings settings;
  private final Watchdog watchdog;
  private final ServerIdentityGuard system;
  private final ServerWarnings warnings = new ServerWarnings();

  HostConnector(
      RegistryName registry, JdbcSettings settings, Watchdog watchdog, ServerIdentityGuard system) {
    this.system = system;
    this.registry = registry;
    this.settings = settings;
    this.watchdog = watchdog;
  }

  /**
   * @param connection with the login's network timeout removed
   * @param server the state that the server reported
   */
  public record Login(DatabaseAddress host, Connection connection, ServerState server) {
    /** Closes a connection that will not be used. */
    void discard() {
      try {
        connection.close();
      } catch (SQLException e) {
        LOG.debug("closing a broken connection failed: {}", Causes.message(e));
      }
    }
  }

  /**
   * Opens a connection without checking whether the server may be used. Any login may reveal an
   * accepted successor, also while the old server answers.
   */
  public Login connect(DatabaseAddress host, Deadline deadline) throws SQLException {
    Connection connection = logIn(host, deadline);
    try (Watchdog.Guard guard = watchdog.guard(connection, deadline)) {
      // The socket timeout covered only the login; from now on the watchdog bounds every call.
      connection.setNetworkTimeout(Runnable::run, 0);
      ServerState server = host.dialect().setUp(connection, host);
      system.followAcceptance(server, connection);
      return noted(new Login(host, connection, server));
    } catch (SQLException | JdbiException | Error e) {
      Watchdog.abort(connection);
      throw e;
    }
  }

  /** Makes a fit, promoted server the registry's primary. A failure closes the connection. */
  Login claim(Login login, Deadline deadline) throws SQLException {
    if (!login.server().unclaimed() || login.server().objection().isPresent()) {
      return login;
    }
    DatabaseAddress host = login.host();
    Connection connection = login.connection();
    try (Watchdog.Guard guard = watchdog.guard(connection, deadline)) {
      return noted(new Login(host, connection, host.dialect().claim(connection, host)));
    } catch (SQLException | Error e) {
      Watchdog.abort(connection);
      throw e;
    }
  }

  /** Has the primary sync what it recovered from a crash. A failure closes the connection. */
  void syncRecovered(Login login, Deadline deadline) throws SQLException {
    Connection connection = login.connection();
    try (Watchdog.Guard guard = watchdog.guard(connection, deadline)) {
      login.host().dialect().syncRecovered(connection, login.server());
    } catch (SQLException | Error e) {
      Watchdog.abort(connection);
      throw e;
    }
  }

  private Login noted(Login login) {
    warnings.found(login.host(), login.server().warnings());
    return login;
  }

  /** Logs in to a host only to renew its warnings and see its state; empty if that fails. */
  public Optional<ServerState> survey(DatabaseAddress host) {
    try {
      Login login = connect(host, Deadline.after(settings.connectTimeout()));
      login.discard();
      return Optional.of(login.server());
    } catch (SQLException | JdbiException e) {
      LOG.debug("{} cannot be surveyed: {}", host, SqlFailures.reason(e));
      warnings.found(host, List.of());
      return Optional.empty();
    }
  }

  public List<String> warnings() {
    return warnings.all();
  }

  private Connection logIn(DatabaseAddress host, Deadline deadline) throws SQLException {
    if (deadline.hasPassed()) {
      throw new SQLException("no time was left to log in", "08001");
    }
    return host.dialect().logIn(host, credentials(deadline), registry, deadline);
  }

  private Properties credentials(Deadline deadline) throws SQLException {
    Properties properties = new Properties();
    settings.user().ifPresent(user -> properties.setProperty("user", user));
    if (settings.passwordFile().isPresent()) {
      properties.setProperty("password", readPassword(settings.passwordFile().get()));
    } else if (settings.loginSupply().isPresent()) {
      settings.loginSupply().get().addTo(properties, deadline);
    }
    return properties;
  }

  private String readPassword(Path file) throws SQLException {
    try {
      List<String> lines = Files.isRegularFile(file) ? SavedText.lines(file) : readOnce(file);
      return lines.isEmpty() ? "" : lines.get(0);
    } catch (IOException e) {
      throw new SQLException(
          settings.spelling().of("jdbc_password_file")
              + "="
              + file
              + " cannot be read: "
              + (e instanceof NoSuchFileException ? "there is no such file" : Causes.message(e)),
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
