package io.registrar.jdbc.internal.mysql;

import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.UnfitServerException;
import io.registrar.jdbc.internal.mysql.MySqlRole.Named;
import io.registrar.jdbc.internal.mysql.MySqlRole.Source;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Sets up a session, and asks for the server's settings and identity.
 *
 * <p>These servers have no timeline, so the table {@code registrar_server} keeps one. It names the
 * {@code server_id} of the primary, and is raised when another is {@linkplain #claim claimed}.
 * Replicas inherit the row; a replaced primary keeps the earlier number.
 *
 * <p>Masters follow another server only if it is writable, has no replication source (a replica
 * that is merely stopped still has one), and the server that the table names does not answer as a
 * writable primary among the URL's hosts.
 */
record MySqlProbe(MySqlUrl url, MySqlDriver driver) {
  /**
   * {@code wait_timeout} also ends a reader that keeps old rows from being purged. Without the last
   * three modes, MySQL warns each time that {@code sql_mode} is set, which every commit does.
   */
  private static final String SETUP =
      """
      set session transaction isolation level read committed, read write;
      set sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION,NO_ZERO_DATE,NO_ZERO_IN_DATE,ERROR_FOR_DIVISION_BY_ZERO',
        autocommit = 1, completion_type = 'NO_CHAIN', time_zone = '+00:00', sql_safe_updates = 0,
        sql_big_selects = 1, sql_select_limit = 18446744073709551615, wait_timeout = 600,
        @judged_flush = @@global.innodb_flush_log_at_trx_commit
      """;

  private static final String SETUP_MARIADB =
      """
      , max_statement_time = 0, query_cache_type = 0, idle_transaction_timeout = 0,
        idle_readonly_transaction_timeout = 0, idle_write_transaction_timeout = 0
      """;

  private static final String WHO =
      """
      select current_user(), count(*) from information_schema.columns
      where table_schema = database() and table_name = 'registrar_server'
        and column_name in ('system_id', 'timeline', 'server_id')
      """;

  private static final String IDENTITY =
      "select system_id, timeline, server_id = @@server_id from registrar_server";

  private static final int NEEDS_PRIVILEGE = 1227;

  /** Changes nothing outside the session. */
  ServerState setUp(Connection connection) throws SQLException {
    // Vitess names itself at login, but may pass a query for variables on to a real MySQL.
    MySqlSettings.requireGenuine(connection.getMetaData().getDatabaseProductVersion());
    try (Statement statement = connection.createStatement()) {
      MySqlVariables server = MySqlVariables.read(statement);
      new MySqlSettings(server).requireKnown();
      statement.execute(SETUP + (server.isMariaDb() ? SETUP_MARIADB : ", max_execution_time = 0"));
      return examine(statement, server.withStatus(statement));
    }
  }

  /** Notes that this server is now the primary. */
  ServerState claim(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(claimStatement("registrar_server"));
    }
    return setUp(connection);
  }

  private static String claimStatement(String table) {
    return "UPDATE "
        + table
        + " SET timeline = timeline + 1, server_id = @@server_id WHERE id = 1 AND server_id <> @@server_id";
  }

  private ServerState examine(Statement statement, MySqlVariables server) throws SQLException {
    ResultSet who = statement.executeQuery(WHO);
    who.next();
    String user = who.getString(1).replaceFirst("(.*)@(.*)", "'$1'@'$2'");
    Identity identity = who.getInt(2) == 3 ? identify(statement) : Identity.NONE;
    String right = server.isMariaDb() ? "REPLICA MONITOR" : "REPLICATION CLIENT";
    MySqlRole role =
        new MySqlRole(
            identity.named(),
            source(statement, server),
            url.hosts().size() > 1,
            claimStatement("`" + url.database() + "`.registrar_server"),
            "GRANT " + right + " ON *.* TO " + user);
    if (!server.isMariaDb() && role.isAnybodysGuess()) {
      throw new UnfitServerException(
          UnfitServerException.Reason.SETTINGS,
          "telling the primary from its replicas needs: " + role.grant());
    }
    MySqlSettings settings = new MySqlSettings(server);
    Optional<String> replica = settings.readOnly().or(role::objection);
    List<String> warnings = new ArrayList<>();
    if (settings.readOnly().isEmpty()) {
      warnings.addAll(role.warnings());
    }
    if (replica.isPresent()) {
      settings.objection().ifPresent(why -> warnings.add("it cannot be promoted: " + why));
    } else if (identity.named() != Named.ANOTHER) {
      warnings.addAll(new SemiSync(server).warnings(role.amongSeveral()));
    }
    if (needsCachedLogin(statement, server)) {
      warnings.add("logins will fail once it has restarted, because " + MySqlDriver.NEEDS_TLS);
    }
    return new ServerState(
        identity.system(),
        identity.timeline(),
        url.database(),
        user,
        settings.limits(),
        replica
            .flatMap(UnfitServerException::notPrimary)
            .or(() -> settings.objection().flatMap(UnfitServerException::settings)),
        identity.named() == Named.ANOTHER,
        warnings);
  }

  private record Identity(long system, int timeline, Named named) {
    /** A database without our tables, which must not pass for the registry's. */
    static final Identity NONE = new Identity(ServerState.NO_TABLES, 0, Named.NOBODY);
  }

  private static Identity identify(Statement statement) throws SQLException {
    ResultSet row = statement.executeQuery(IDENTITY);
    return row.next()
        ? new Identity(
            row.getLong(1), row.getInt(2), row.getBoolean(3) ? Named.THIS_SERVER : Named.ANOTHER)
        : Identity.NONE;
  }

  private static Source source(Statement statement, MySqlVariables server) throws SQLException {
    String sql = server.isMariaDb() ? "show all replicas status" : "show replica status";
    if (server.isOn("slaves_running")) {
      return Source.APPLYING;
    }
    try (ResultSet row = statement.executeQuery(sql)) {
      return row.next() ? Source.CONFIGURED : Source.NONE;
    } catch (SQLException e) {
      if (e.getErrorCode() != NEEDS_PRIVILEGE) {
        throw e;
      }
      return Source.UNKNOWN;
    }
  }

  /** MySQL's default login needs neither TLS nor a key while the server remembers the account. */
  private boolean needsCachedLogin(Statement statement, MySqlVariables server) throws SQLException {
    if (server.isMariaDb() || server.isOn("ssl_cipher") || driver.hasServerKey()) {
      return false;
    }
    try (ResultSet row = statement.executeQuery("show create user current_user()")) {
      return row.next() && row.getString(1).contains("'caching_sha2_password' AS ");
    } catch (SQLException e) {
      if (MySqlDialect.NOT_PERMITTED.contains(e.getErrorCode()) || e.getErrorCode() == 1044) {
        return true; // a managed service may withhold it, and this login is the default
      }
      throw e;
    }
  }
}
