package io.registrar.jdbc.internal.mysql;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.UnfitServerException;
import io.registrar.jdbc.internal.Watchdog;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * MariaDB's driver or MySQL's, whichever is on the class path. Neither is needed to compile.
 *
 * @param understood the driver's own reading of the URL and properties, by names in lower case
 */
record MySqlDriver(Driver driver, String scheme, Map<String, String> understood) {
  static final String NEEDS_TLS =
      "its login needs TLS or its RSA key: add sslMode=VERIFY_IDENTITY to the URL, or on a trusted"
          + " network allowPublicKeyRetrieval=true";

  private static final String MARIADB = "jdbc:mariadb:";
  private static final String MYSQL = "jdbc:mysql:";

  /**
   * @param beside the properties that logins will add. They are a pool's, which may hold words that
   *     its driver ignores, so they can settle what the URL asks for but are no request themselves
   * @throws IllegalArgumentException if there is none, or it would ignore the URL's request for TLS
   */
  static MySqlDriver find(String text, MySqlUrl url, Map<String, String> beside) {
    MySqlDriver found = choose(text, url, beside);
    Optional<String> request = MySqlTls.of(url).request();
    if (request.isPresent()
        && !found.requiresTls()
        && !MySqlTls.of(beside).isWaived()
        && !choose(text, url, Map.of()).requiresTls()) {
      throw new IllegalArgumentException(
          request.get()
              + " asks for TLS, but "
              + (found.scheme.equals(MYSQL) ? "MySQL" : "MariaDB")
              + "'s driver could still connect in clear text: write sslMode=VERIFY_IDENTITY"
              + " instead, or sslMode=REQUIRED to accept any certificate");
    }
    return found;
  }

  private static MySqlDriver choose(String text, MySqlUrl url, Map<String, String> beside) {
    return (text.startsWith(MYSQL)
            ? load("com.mysql.cj.jdbc.Driver", MYSQL, url, beside)
            : Optional.<MySqlDriver>empty())
        .or(() -> load("org.mariadb.jdbc.Driver", MARIADB, url, beside))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "no driver for it is on the class path: add org.mariadb.jdbc:mariadb-java-client,"
                        + " or, for jdbc:mysql:, com.mysql:mysql-connector-j"));
  }

  private static Optional<MySqlDriver> load(
      String type, String scheme, MySqlUrl url, Map<String, String> beside) {
    Properties given = new Properties();
    given.putAll(beside);
    try {
      Driver driver = Class.forName(type).asSubclass(Driver.class).getConstructor().newInstance();
      Map<String, String> understood = new HashMap<>();
      for (DriverPropertyInfo property :
          driver.getPropertyInfo(urlOf(scheme, url, url.hosts().get(0)), given)) {
        understood.put(
            property.name.toLowerCase(Locale.ROOT), Objects.toString(property.value, ""));
      }
      return Optional.of(new MySqlDriver(driver, scheme, understood));
    } catch (ClassNotFoundException absent) {
      return Optional.empty();
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("the driver " + type + " cannot be loaded: " + e, e);
    } catch (SQLException e) {
      throw new IllegalArgumentException("the driver refuses it: " + Causes.message(e), e);
    }
  }

  /** The URL of one host, for this driver. */
  String urlOf(MySqlUrl url, String host) {
    return urlOf(scheme, url, host);
  }

  /** To MySQL's driver, {@code useSSL=true} alone is only a wish. */
  private static String urlOf(String scheme, MySqlUrl url, String host) {
    boolean wish = scheme.equals(MYSQL) && MySqlTls.of(url).parameters().contains("useSSL=true");
    return scheme + url.at(host) + (wish ? "&requireSSL=true" : "");
  }

  private boolean requiresTls() {
    return understood.getOrDefault("sslmode", "").matches("(?i)trust|required|verify.*");
  }

  /** Whether a login can send its password without TLS. */
  boolean hasServerKey() {
    return Boolean.parseBoolean(understood.get("allowpublickeyretrieval"))
        || !understood.getOrDefault("serverrsapublickeyfile", "").isEmpty();
  }

  /** Logs in on another thread: the drivers bound each read, but not their sum or a name lookup. */
  Connection logIn(DatabaseAddress host, Properties properties, Deadline deadline)
      throws SQLException {
    String millis = Integer.toString(deadline.timeoutMillis());
    properties.setProperty("connectTimeout", millis);
    properties.setProperty("socketTimeout", millis);
    properties.setProperty("tcpKeepAlive", "true");
    properties.setProperty("allowMultiQueries", "true");
    properties.setProperty("allowLocalInfile", "false");
    if (scheme.equals(MARIADB)) {
      properties.setProperty("socketFactory", LoginSocketFactory.class.getName());
    }
    CompletableFuture<Connection> login = new CompletableFuture<>();
    Daemons.start("registrar-jdbc-login-" + host, () -> connect(host, properties, login));
    try {
      return login.get(deadline.leftNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw explained(SqlFailures.sqlOf(e));
    } catch (TimeoutException | InterruptedException e) {
      login.thenAccept(Watchdog::abort);
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new SQLException("the login did not end in time", "08001", e);
    }
  }

  private void connect(
      DatabaseAddress host, Properties properties, CompletableFuture<Connection> login) {
    try {
      InetAddress server = InetAddress.getByName(host.shown().replaceFirst(":\\d+$", ""));
      String view = MySqlClock.clientsView(server);
      Connection connection =
          AbortableConnection.of(driver.connect(host.url(), properties), LoginSocketFactory.last());
      try (Statement statement = connection.createStatement()) {
        statement.execute(view);
      } catch (SQLException e) {
        Watchdog.abort(connection);
        throw e;
      }
      login.complete(connection);
    } catch (IOException e) {
      login.completeExceptionally(
          new SQLException("cannot look up " + Causes.message(e), "08001", e));
    } catch (SQLException e) {
      login.completeExceptionally(DriverPlugins.explain(driver, e));
    } catch (RuntimeException e) {
      login.completeExceptionally(e);
    }
  }

  private static SQLException explained(SQLException e) {
    String reason = SqlFailures.reason(e);
    return reason.contains("RSA public key") || reason.contains("Public Key Retrieval")
        ? new UnfitServerException(UnfitServerException.Reason.SETTINGS, NEEDS_TLS)
        : e;
  }
}
