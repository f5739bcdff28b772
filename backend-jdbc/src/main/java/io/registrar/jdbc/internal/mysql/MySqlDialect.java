package io.registrar.jdbc.internal.mysql;

import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.Sql;
import io.registrar.jdbc.internal.SqlRecords;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.RegistryName;
import io.registrar.spi.support.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/** MariaDB 10.11 and MySQL 8.0.22, and newer, on InnoDB. */
public final class MySqlDialect implements Dialect {
  /**
   * Too many connections, shutting down, killed, timed out; read-only, so probably demoted; a
   * failed {@code require}.
   */
  private static final Set<Integer> OUTAGE = Set.of(1040, 1053, 1927, 4031, 1290, 1231, 1792, 1836);

  /** Wrong password, host or database; an expired password; a locked account. */
  private static final Set<Integer> LOGIN_REFUSED =
      Set.of(1044, 1045, 1049, 1130, 1698, 1820, 1862, 3118, 4151);

  static final Set<Integer> NOT_PERMITTED = Set.of(1142, 1143, 1227);
  private static final Set<Integer> DAMAGE = Set.of(1034, 1194, 1712, 1877);

  private final MySqlUrl url;
  private final Map<String, String> driverProperties;
  private final MySqlDriver driver;
  private final MySqlProbe probe;
  private final DatabaseAddress address;

  /**
   * @param driverProperties what the driver gets beside the URL
   * @throws IllegalArgumentException if the URL cannot be used, or no driver is there for it
   */
  public MySqlDialect(String text, Map<String, String> driverProperties) {
    this.driverProperties = driverProperties;
    url = MySqlUrl.parse(text);
    driver = MySqlDriver.find(text, url, driverProperties);
    probe = new MySqlProbe(url, driver);
    address = new DatabaseAddress(this, text, String.join(",", url.hosts()) + "/" + url.database());
  }

  @Override
  public DatabaseAddress address() {
    return address;
  }

  @Override
  public List<DatabaseAddress> hosts() {
    return url.hosts().stream()
        .map(host -> new DatabaseAddress(this, driver.urlOf(url, host), host))
        .toList();
  }

  @Override
  public Connection logIn(
      DatabaseAddress host, Properties credentials, RegistryName registry, Deadline deadline)
      throws SQLException {
    driverProperties.forEach(credentials::putIfAbsent);
    return driver.logIn(host, credentials, deadline);
  }

  @Override
  public ServerState setUp(Connection connection, DatabaseAddress host) throws SQLException {
    return probe.setUp(connection);
  }

  @Override
  public ServerState claim(Connection connection, DatabaseAddress host) throws SQLException {
    return probe.claim(connection);
  }

  @Override
  public void syncRecovered(Connection connection, ServerState server) throws SQLException {
    if (server.systemId() != ServerState.NO_TABLES) {
      RecoveredLog.sync(connection);
    }
  }

  @Override
  public boolean hasWarnings() {
    return true;
  }

  @Override
  public String limitStatements(long millis) {
    // Not max_statement_time: ending a commit's wait for its replica would expose it.
    long seconds = Math.max(1, Math.min(millis / 1000, 86_400));
    return "set innodb_lock_wait_timeout = " + seconds + ", lock_wait_timeout = " + seconds;
  }

  @Override
  public ServerState ensureTables(Handle handle, ServerState server, OptionSpelling spelling)
      throws SQLException, IncompatibleException {
    new MySqlSchema(handle, address, spelling).ensure();
    return probe.setUp(handle.getConnection());
  }

  @Override
  public String sql(Sql which) {
    return MySqlStatements.of(which);
  }

  @Override
  public SqlRecords records(RegistryName registry) {
    return new MySqlRecords(registry.text());
  }

  @Override
  public FailureKind kindOf(SQLException e) {
    int code = e.getErrorCode();
    if (LOGIN_REFUSED.contains(code) || "28000".equals(e.getSQLState())) {
      return FailureKind.LOGIN_REFUSED;
    } else if (OUTAGE.contains(code) || String.valueOf(e.getSQLState()).startsWith("08")) {
      return FailureKind.OUTAGE;
    } else if (DAMAGE.contains(code)) {
      return FailureKind.DAMAGE;
    }
    return NOT_PERMITTED.contains(code) ? FailureKind.NOT_PERMITTED : FailureKind.OTHER;
  }

  @Override
  public boolean isRolledBack(SQLException e) {
    return e instanceof MySqlCommit.Undone;
  }

  @Override
  public String forChangingUsers() {
    return "if the user changes, each new one needs the same grant";
  }

  @Override
  public String grant(Optional<String> user) {
    return "GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, CREATE VIEW, SHOW VIEW, DROP ON `"
        + url.database()
        + "`.* TO "
        + user.orElse("the user");
  }
}
