package io.registrar.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries a server's identity and settings. Managed services each deny different queries, by
 * revoking permissions or with custom errors. Those queries run separately and may go unanswered.
 */
final class ServerProbe {
  private static final Logger LOG = LoggerFactory.getLogger(ServerProbe.class);

  private static final String STATE =
      """
      select
        current_setting('server_version_num')::int as version,
        current_setting('server_encoding') as encoding,
        current_setting('fsync') as fsync,
        pg_is_in_recovery() as standby,
        current_setting('transaction_read_only') = 'on' as read_only,
        coalesce(current_schema(), '') as schema,
        current_user as "user"
      """;

  private static final String SYSTEM = "select system_identifier from pg_control_system()";

  /** For any position, the WAL file name begins with the current timeline. */
  private static final String TIMELINE =
      "select ('x' || substr(pg_walfile_name('0/1'), 1, 8))::bit(32)::int";

  private ServerProbe() {}

  static ServerState ask(Connection connection) throws SQLException {
    try (Statement statement = PoolerProbe.statement(connection);
        ResultSet row = statement.executeQuery(STATE)) {
      row.next();
      boolean standby = row.getBoolean("standby");
      return new ServerState(
          row.getInt("version"),
          row.getString("encoding"),
          row.getString("fsync"),
          standby,
          row.getBoolean("read_only"),
          number(connection, SYSTEM),
          standby ? 0 : (int) number(connection, TIMELINE),
          row.getString("schema"),
          row.getString("user"));
    }
  }

  /** Returns 0 if the server denies the query. */
  private static long number(Connection connection, String question) throws SQLException {
    try (Statement statement = PoolerProbe.statement(connection);
        ResultSet row = statement.executeQuery(question)) {
      row.next();
      return row.getLong(1);
    } catch (SQLException e) {
      if (SqlFailures.isWithheld(e)) {
        LOG.debug("query denied: {}: {}", question, SqlFailures.reason(e));
        return 0;
      }
      throw e;
    }
  }
}
