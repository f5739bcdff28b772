package io.registrar.jdbc;

import io.registrar.spi.Batch;
import io.registrar.spi.RecordKey;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StoredRecord;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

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
final class CommitStatement implements AutoCloseable {
  /**
   * Rule 3.2, the fence, is {@code epoch = ?}. The column named {@code fence} serves rule 5.2:
   * raising it invalidates a late commit of the same epoch. One statement is atomic (rule 2.1).
   */
  static final String SQL =
      """
      with head as (
        update registrar_head set version = ?, header = ?, timeline = ?
        where name = ? and epoch = ? and version = ? and fence = ?
        returning name),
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
      select count(*) from head
      """;

  private final Connection connection;
  private final PreparedStatement statement;
  private final RegistryName registry;
  private final int timeline;

  CommitStatement(Connection connection, RegistryName registry, int timeline) throws SQLException {
    this.connection = connection;
    this.registry = registry;
    this.timeline = timeline;
    statement = connection.prepareStatement(SQL);
  }

  /**
   * Executes the commit. After an exception the outcome is unknown, unless the server reports a
   * rollback.
   *
   * @param known the expected head
   * @param next the new version
   * @return whether it took effect
   */
  boolean run(Batch batch, HeadRow known, long next) throws SQLException {
    statement.setLong(1, next);
    statement.setBytes(2, batch.header().bytes());
    statement.setInt(3, timeline);
    statement.setString(4, registry.text());
    statement.setLong(5, known.epoch());
    statement.setLong(6, known.version());
    statement.setLong(7, known.commitGuard());
    List<RecordKey> deletes = batch.deletes();
    statement.setArray(8, texts(deletes.stream().map(RecordKey::kind).toArray()));
    statement.setArray(9, texts(deletes.stream().map(RecordKey::id).toArray()));
    List<StoredRecord> puts = batch.puts();
    statement.setArray(10, texts(puts.stream().map(put -> put.key().kind()).toArray()));
    statement.setArray(11, texts(puts.stream().map(put -> put.key().id()).toArray()));
    byte[][] values = puts.stream().map(StoredRecord::value).toArray(byte[][]::new);
    statement.setArray(12, connection.createArrayOf("bytea", values));
    try (ResultSet row = statement.executeQuery()) {
      row.next();
      return row.getLong(1) == 1;
    }
  }

  private Array texts(Object[] texts) throws SQLException {
    return connection.createArrayOf("text", texts);
  }

  @Override
  public void close() throws SQLException {
    statement.close();
  }
}
