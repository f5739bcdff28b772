package io.registrar.jdbc.internal.postgres;

import io.registrar.internal.base.thread.Reports;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.JournalRing;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.SqlRecords;
import io.registrar.spi.Batch;
import io.registrar.spi.RecordKey;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.support.Deadline;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits a batch of any size in one statement: the head is updated if it matches the session's,
 * and the records change only if that succeeds. It takes one round trip, after which the server
 * holds no locks.
 *
 * <p>Deletions are looked up key by key, and {@code offset 0} stops the planner from turning this
 * into a join. A plan is cached for the session, and one made for an empty registry might otherwise
 * scan every record. The ctids cannot be stale: any other writer of records also updates the head,
 * and then this statement matches no rows.
 */
final class CommitStatement implements SqlRecords.Commits {
  /**
   * Rule 3.2, the fence, is {@code epoch = ?}. The column named {@code fence} serves rule 5.2:
   * raising it invalidates a late commit of the same epoch. One statement is atomic (rule 2.1).
   */
  private static final String CHANGE =
      """
      with head as (
        update registrar_head set version = ?, header = ?, timeline = ?
        where name = ? and epoch = ? and version = ? and fence = ?
        returning name, epoch, version, header),
      deleted as (
        delete from registrar_record
        where ctid = any (array(
          select old.place
          from head, unnest(?::text[], ?::text[]) as gone (kind, id),
            lateral (
              select ctid as place from registrar_record
              where name = head.name and kind = gone.kind and id = gone.id
              offset 0) as old))),
      written as (
        insert into registrar_record (name, kind, id, value)
        select head.name, fresh.kind, fresh.id, fresh.value
        from head, unnest(?::text[], ?::text[], ?::bytea[]) as fresh (kind, id, value)
        on conflict (name, kind, id) do update set value = excluded.value)
      """;

  private static final String RESULT = "select count(*) from head";
  static final String SQL = CHANGE + PostgresRecords.WRITE_JOURNAL + RESULT;
  private static final Logger LOG = LoggerFactory.getLogger(CommitStatement.class);

  private final Connection connection;
  private final PreparedStatement plain;
  private final PreparedStatement journaled;
  private final RegistryName registry;
  private final int timeline;
  private Deadline journalPause = Deadline.after(Duration.ZERO);

  CommitStatement(Connection connection, RegistryName registry, int timeline) throws SQLException {
    this.connection = connection;
    this.registry = registry;
    this.timeline = timeline;
    plain = connection.prepareStatement(CHANGE + RESULT);
    journaled = connection.prepareStatement(SQL);
  }

  @Override
  public boolean run(Batch batch, HeadRow known, long next) throws SQLException {
    List<RecordKey> keys = JournalRing.keys(batch);
    OptionalInt slot = JournalRing.slot(next, keys);
    if (slot.isEmpty() || !journalPause.hasPassed()) {
      return run(plain, batch, known, next);
    }
    journaled.setInt(13, slot.getAsInt());
    journaled.setLong(14, known.version());
    journaled.setBytes(15, known.header().bytes());
    journaled.setObject(
        16, keys.stream().map(it -> it.kind() + "/" + it.id()).toArray(String[]::new));
    try {
      return run(journaled, batch, known, next);
    } catch (SQLException e) {
      if (!PostgresFailures.isRolledBack(e) || !PostgresFailures.isWithheld(e)) {
        throw e;
      }
      boolean moved = run(plain, batch, known, next); // fails too, unless the journal is at fault
      if (journalPause.length().isZero()) {
        Reports.add(
            () ->
                LOG.warn(
                    "Standbys must reread all records until registrar_journal is set up as in docs/jdbc.md: {}",
                    SqlFailures.reason(e)));
      }
      // Growing, since each attempt leaves an error in the server's log.
      long seconds = Math.min(60, 2 * journalPause.length().toSeconds() + 1);
      journalPause = Deadline.after(Duration.ofSeconds(seconds));
      return moved;
    }
  }

  private boolean run(PreparedStatement statement, Batch batch, HeadRow known, long next)
      throws SQLException {
    statement.setLong(1, next);
    statement.setBytes(2, batch.header().bytes());
    statement.setInt(3, timeline);
    statement.setString(4, registry.text());
    statement.setLong(5, known.epoch());
    statement.setLong(6, known.version());
    statement.setLong(7, known.commitGuard());
    List<RecordKey> deletes = batch.deletes();
    statement.setArray(8, texts(deletes.stream().map(RecordKey::kind)));
    statement.setArray(9, texts(deletes.stream().map(RecordKey::id)));
    List<StoredRecord> puts = batch.puts();
    statement.setArray(10, texts(puts.stream().map(put -> put.key().kind())));
    statement.setArray(11, texts(puts.stream().map(put -> put.key().id())));
    byte[][] values = puts.stream().map(StoredRecord::value).toArray(byte[][]::new);
    statement.setArray(12, connection.createArrayOf("bytea", values));
    try (ResultSet row = statement.executeQuery()) {
      row.next();
      return row.getLong(1) == 1;
    }
  }

  /** The driver sends a String[] in binary; it would escape an Object[] for the server to parse. */
  private Array texts(Stream<String> texts) throws SQLException {
    return connection.createArrayOf("text", texts.toArray(String[]::new));
  }

  @Override
  public void close() throws SQLException {
    plain.close();
    journaled.close();
  }
}
