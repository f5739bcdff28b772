package io.registrar.jdbc.internal.mysql;

import io.registrar.internal.base.message.Causes;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes durable what a server has recovered from its redo log.
 *
 * <p>MariaDB takes all that it finds in that log for synced, even if it crashed before the sync and
 * the bytes are only in a cache. It syncs in the background, but lets readers in meanwhile. The
 * {@link CommitLock} of such a commit ended with the crash. Any later sync covers those bytes too,
 * and no connection outlives a restart, so each new connection makes sure that there has been one.
 */
final class RecoveredLog {
  private static final Logger LOG = LoggerFactory.getLogger(RecoveredLog.class);

  private static final String STATUS =
      """
      show global status where variable_name in (
        'innodb_os_log_fsyncs', 'innodb_os_log_written', 'innodb_lsn_current', 'innodb_lsn_flushed')
      """;

  /**
   * Leaves nothing behind and waits for no lock, since no registry has an empty name. {@code FLUSH}
   * would need a privilege, and skips a log that the server takes for synced.
   */
  private static final String WRITE =
      MySqlStatements.ON_PRIMARY
          + """
          start transaction;
          insert into registrar_epoch (name, epoch, version, owner, acquired_at, timeline)
            values ('', connection_id(), 0, '', utc_timestamp(6), 0);
          delete from registrar_epoch where name = '' and epoch = connection_id();
          commit""";

  private RecoveredLog() {}

  /** Writes only if it must: a write would also wait for a semi-synchronous replica. */
  static void sync(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (!hasSyncedSinceStart(statement)) {
        write(statement);
      }
    }
  }

  /** False for a server that does not tell. */
  private static boolean hasSyncedSinceStart(Statement statement) throws SQLException {
    Map<String, Long> first = status(statement);
    if (first.getOrDefault("innodb_os_log_fsyncs", 0L) > 0) {
      return true; // only MySQL counts them
    }
    // The log's position at the server's start is its current position less the bytes written
    // since. A sync beyond that position proves one since the start. The server does not read its
    // counters at one moment, so the bytes come from the first answer and the position from a later
    // one. A write in between then makes the start too high, which at worst costs a needless write.
    long written = first.getOrDefault("innodb_os_log_written", 0L);
    Map<String, Long> later = status(statement);
    long start = later.getOrDefault("innodb_lsn_current", Long.MAX_VALUE) - written;
    return later.getOrDefault("innodb_lsn_flushed", 0L) > start;
  }

  private static Map<String, Long> status(Statement statement) throws SQLException {
    Map<String, Long> values = new HashMap<>();
    try (ResultSet row = statement.executeQuery(STATUS)) {
      while (row.next()) {
        values.put(row.getString(1).toLowerCase(Locale.ROOT), row.getLong(2));
      }
    }
    return values;
  }

  private static void write(Statement statement) throws SQLException {
    try {
      statement.execute(WRITE);
    } catch (SQLException e) {
      if (!MySqlDialect.NOT_PERMITTED.contains(e.getErrorCode())) {
        throw e;
      }
      statement.execute("rollback");
      LOG.warn(
          "The server has not synced its log since it started, and this account may not write. If"
              + " the server had crashed, a power loss could undo the last commit that is read now."
              + " To rule that out, start a master first: {}",
          Causes.message(e));
    }
  }
}
