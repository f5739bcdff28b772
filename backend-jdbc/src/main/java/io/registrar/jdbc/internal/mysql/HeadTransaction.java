package io.registrar.jdbc.internal.mysql;

import io.registrar.jdbc.internal.SqlScripts;
import io.registrar.jdbc.internal.UnfitServerException;
import io.registrar.jdbc.internal.Watchdog;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A transaction that updates the head, and goes on only if that matched. It is sent as one packet,
 * {@code COMMIT} included, and the server reads a packet whole before it starts. So a master that
 * is suspended or cut off half-way holds no lock (rule 3.4).
 *
 * <p>A failed statement ends the packet, but not the transaction, which has to be rolled back (rule
 * 2.1). If the master is suspended just then, the short {@code wait_timeout} has the server do it.
 */
final class HeadTransaction {
  private static final String MOVED = "THE_HEAD_HAS_MOVED";
  private static final String UNFIT = "THE_SERVER_IS_UNFIT";
  private static final AtomicLong NUMBERS = new AtomicLong();

  private final StringBuilder sql = new StringBuilder();

  /**
   * @param update changes the head if it is as expected
   */
  HeadTransaction(String update) {
    sql.append(require(MySqlSettings.STILL_FIT, UNFIT));
    then("set wait_timeout = 2").then("start transaction").then(update);
    then(require("row_count() = 1", MOVED));
  }

  /** Outside stored programs there is no {@code IF}, so a false condition sets an invalid mode. */
  private static String require(String condition, String otherwise) {
    return "set sql_mode = if(" + condition + ", @@sql_mode, '" + otherwise + "')";
  }

  /** A literal that depends on no character set, escaping or way of preparing statements. */
  static String literal(byte[] bytes) {
    return "x'" + HexFormat.of().formatHex(bytes) + "'";
  }

  static String literal(String text) {
    return literal(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Begins another statement. */
  HeadTransaction then(String statement) {
    return append(";").append(statement);
  }

  HeadTransaction append(String text) {
    sql.append(text);
    return this;
  }

  /**
   * Returns whether the head matched, and so all was committed.
   *
   * @throws Undone if it has had no effect; after any other exception that is unknown
   */
  boolean run(Connection connection) throws SQLException {
    long number = NUMBERS.incrementAndGet();
    then("set @committing = " + number).then("commit").then("set " + MySqlProbe.USUAL_IDLE_LIMIT);
    try {
      SqlScripts.execute(connection, sql.toString());
      return true;
    } catch (SQLException e) {
      if (!rollBack(connection, number, e)) {
        throw e;
      }
      String message = String.valueOf(e.getMessage());
      if (message.contains(MOVED)) {
        return false;
      }
      throw new Undone(
          message.contains(UNFIT)
              ? new UnfitServerException(
                  UnfitServerException.Reason.NOT_PRIMARY,
                  "read_only, innodb_flush_log_at_trx_commit or sync_binlog was changed")
              : e);
    }
  }

  /**
   * Whether the same session confirms that it never reached {@code COMMIT}, and has rolled back.
   */
  private static boolean rollBack(Connection connection, long number, SQLException failure) {
    try (Statement statement = connection.createStatement()) {
      statement.execute("rollback");
      statement.execute("set " + MySqlProbe.USUAL_IDLE_LIMIT);
      try (ResultSet row = statement.executeQuery("select @committing")) {
        return row.next() && row.getLong(1) != number;
      }
    } catch (SQLException e) {
      failure.addSuppressed(e);
      Watchdog.abort(connection);
      return false;
    }
  }

  /** The transaction was rolled back because of this exception's cause. */
  static final class Undone extends SQLException {
    private static final long serialVersionUID = 1L;

    Undone(SQLException cause) {
      super(cause.getMessage(), cause);
    }
  }
}
