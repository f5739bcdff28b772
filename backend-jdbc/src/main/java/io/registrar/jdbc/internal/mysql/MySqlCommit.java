package io.registrar.jdbc.internal.mysql;

import static io.registrar.jdbc.internal.mysql.MySqlRecords.literal;

import io.registrar.internal.base.message.Causes;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.JournalRing;
import io.registrar.jdbc.internal.SqlRecords;
import io.registrar.jdbc.internal.SqlScripts;
import io.registrar.spi.Batch;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Sends a commit as one packet, {@code COMMIT} included. The server reads a packet whole before it
 * starts, so a master that is suspended or cut off half-way holds no lock (rule 3.4).
 *
 * <p>A failed statement ends the packet, but not the transaction, which has to be rolled back (rule
 * 2.1). If the master is suspended just then, the short {@code wait_timeout} has the server do it.
 */
record MySqlCommit(Connection connection, MySqlRecords records, int timeline)
    implements SqlRecords.Commits {
  private static final String MOVED = "THE_HEAD_HAS_MOVED";
  private static final AtomicLong NUMBERS = new AtomicLong();

  private static final String BEGIN =
      MySqlStatements.require(
              MySqlSettings.STILL_FIT, "THE_SERVER_BECAME_READ_ONLY_OR_STOPPED_SYNCING")
          + "set wait_timeout = 2; start transaction;";

  @Override
  public boolean run(Batch batch, HeadRow known, long next) throws SQLException {
    long number = NUMBERS.incrementAndGet();
    StringBuilder sql = changes(batch, known, next);
    sql.append(";set " + CommitLock.holding(literal(records.name()), known.epoch(), next));
    sql.append(", @committing = " + number + ";" + MySqlStatements.COMMIT);
    try {
      SqlScripts.execute(connection, sql.toString());
      return true;
    } catch (SQLException e) {
      if (!rollBack(number, e)) {
        throw e;
      } else if (String.valueOf(e.getMessage()).contains(MOVED)) {
        return false;
      }
      throw new Undone(e);
    }
  }

  /** The condition on the epoch is the fence. A key takes at most twice its counted bytes. */
  private StringBuilder changes(Batch batch, HeadRow known, long next) {
    String name = literal(records.name());
    StringBuilder sql =
        new StringBuilder(BEGIN)
            .append("update registrar_head set version = " + next + ", timeline = " + timeline)
            .append(", header = " + literal(batch.header().bytes()) + " where name = " + name)
            .append(" and epoch = " + known.epoch() + " and version = " + known.version())
            .append(" and fence = " + known.commitGuard() + ";")
            .append(MySqlStatements.require("row_count() = 1", MOVED) + "set @name = " + name);
    for (String keys : records.conditions(batch.deletes())) {
      sql.append(";delete from registrar_record").append(keys);
    }
    String before = ";replace into registrar_record (name, kind, id, value) values ";
    for (StoredRecord put : batch.puts()) {
      sql.append(before + "(@name," + literal(put.key().kind()) + "," + literal(put.key().id()));
      sql.append(",").append(literal(put.value())).append(")");
      before = ",";
    }
    List<RecordKey> keys = JournalRing.keys(batch);
    OptionalInt slot = JournalRing.slot(next, keys);
    if (slot.isPresent()) {
      sql.append(";replace into registrar_journal (name, slot, version, previous_mark, changed)")
          .append(" values (@name," + slot.getAsInt() + "," + next)
          .append(",unhex(sha2(" + literal(known.header().bytes()) + ", 256)),")
          .append(
              literal(
                  keys.stream()
                      .map(it -> it.kind() + "/" + it.id())
                      .collect(Collectors.joining("\0"))))
          .append(")");
    }
    return sql;
  }

  /**
   * Whether the same session confirms that it never reached {@code COMMIT}, and has rolled back.
   */
  private boolean rollBack(long number, SQLException failure) {
    try (Statement statement = connection.createStatement()) {
      SqlScripts.execute(connection, "rollback; set wait_timeout = 600, " + CommitLock.RELEASE);
      ResultSet row = statement.executeQuery("select @committing");
      return row.next() && row.getLong(1) != number;
    } catch (SQLException e) {
      failure.addSuppressed(e);
      return false; // the session drops a connection whose commit is in doubt
    }
  }

  /** The commit was rolled back because of this exception's cause. */
  static final class Undone extends SQLException {
    private static final long serialVersionUID = 1L;

    Undone(SQLException cause) {
      super(Causes.message(cause), cause);
    }
  }
}
