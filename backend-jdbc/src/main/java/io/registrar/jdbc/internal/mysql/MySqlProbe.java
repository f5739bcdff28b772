package io.registrar.jdbc.internal.mysql;

import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.UnfitServerException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Sets up a session, and asks for the server's settings and identity.
 *
 * <p>These servers have no timeline, so the table {@code registrar_server} keeps one. It names the
 * {@code server_id} of the primary, and the first login at another primary raises it. Replicas
 * inherit the row; a replaced primary keeps the earlier number.
 */
final class MySqlProbe {
  /** {@code wait_timeout} also ends a reader that keeps old rows from being purged. */
  private static final String SETUP =
      """
      set session transaction isolation level read committed, read write;
      set sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION', autocommit = 1,
        completion_type = 'NO_CHAIN', time_zone = '+00:00', sql_safe_updates = 0,
        sql_big_selects = 1, sql_select_limit = 18446744073709551615, wait_timeout = 600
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

  private static final String CLAIM =
      """
      update registrar_server set timeline = timeline + 1, server_id = @@server_id
      where server_id <> @@server_id
      """;

  private static final int NEEDS_PRIVILEGE = 1227;

  private MySqlProbe() {}

  static ServerState setUp(Connection connection, MySqlUrl url) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      Map<String, String> variables = new HashMap<>();
      show(statement, "variables", variables);
      MySqlSettings settings = new MySqlSettings(variables);
      settings.requireKnown();
      statement.execute(
          SETUP + (settings.isMariaDb() ? SETUP_MARIADB : ", max_execution_time = 0"));
      show(statement, "status", variables);
      ResultSet who = statement.executeQuery(WHO);
      who.next();
      String user = who.getString(1).replaceFirst("(.*)@(.*)", "'$1'@'$2'");
      Identity identity = who.getInt(2) == 3 ? identify(statement) : Identity.NONE;
      if (!settings.isMariaDb() && (!identity.claimed() || url.hosts().size() > 1)) {
        variables.put("slaves_running", replicates(statement, url, user) ? "1" : "0");
      }
      Optional<UnfitServerException> objection = settings.objection();
      if (!identity.claimed() && objection.isEmpty()) {
        statement.execute(CLAIM);
        identity = identify(statement);
      }
      return new ServerState(
          identity.system(),
          identity.timeline(),
          url.database(),
          user,
          settings.limits(),
          objection);
    }
  }

  private record Identity(long system, int timeline, boolean claimed) {
    /** A database without our tables, which must not pass for the registry's. */
    static final Identity NONE = new Identity(-1, 0, true);
  }

  private static Identity identify(Statement statement) throws SQLException {
    ResultSet row = statement.executeQuery(IDENTITY);
    return row.next()
        ? new Identity(row.getLong(1), row.getInt(2), row.getBoolean(3))
        : Identity.NONE;
  }

  private static void show(Statement statement, String what, Map<String, String> into)
      throws SQLException {
    String sql = "show global " + what + " where variable_name in " + MySqlSettings.NAMES;
    try (ResultSet row = statement.executeQuery(sql)) {
      while (row.next()) {
        into.put(row.getString(1).toLowerCase(Locale.ROOT), Objects.toString(row.getString(2), ""));
      }
    }
  }

  /** Among several hosts, a writable replica would be taken for the newly promoted primary. */
  private static boolean replicates(Statement statement, MySqlUrl url, String user)
      throws SQLException {
    try (ResultSet row = statement.executeQuery("show replica status")) {
      boolean running = false;
      while (row.next()) {
        running |= row.getString("Replica_SQL_Running").equals("Yes");
      }
      return running;
    } catch (SQLException e) {
      if (e.getErrorCode() != NEEDS_PRIVILEGE) {
        throw e;
      } else if (url.hosts().size() == 1) {
        return false;
      }
      throw new UnfitServerException(
          UnfitServerException.Reason.SETTINGS,
          "telling the primary from its replicas needs: GRANT REPLICATION CLIENT ON *.* TO "
              + user);
    }
  }
}
