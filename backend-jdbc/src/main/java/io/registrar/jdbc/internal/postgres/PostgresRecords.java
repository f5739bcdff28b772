package io.registrar.jdbc.internal.postgres;

import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.SqlRecords;
import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StoredRecord;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * Records in {@code text collate "C"} keys and {@code bytea} values, and their {@link JournalRing}.
 */
record PostgresRecords(RegistryName registry) implements SqlRecords {
  /** Sizes are known without reading the values, so values beyond the limit are not fetched. */
  static final String PAGE =
      """
      select kind, id, value from (
        select kind, id, value,
          sum(octet_length(value)) over (order by kind, id rows unbounded preceding)
            - octet_length(value) as before
        from (
          select kind, id, value from registrar_record
          where name = ? and (kind, id) > (?, ?)
          order by kind, id limit ?) page) sized
      where before < ?
      """
          + ReplicaCheck.ALL_ROWS;

  static final String WRITE_JOURNAL =
      """
      , noted as (
        insert into registrar_journal
          (name, slot, version, epoch, mark, previous, previous_mark, keys)
        select name, ?, version, epoch, sha256(header), ?, sha256(?), ? from head
        on conflict (name, slot) do update
        set version = excluded.version, epoch = excluded.epoch, mark = excluded.mark,
          previous = excluded.previous, previous_mark = excluded.previous_mark, keys = excluded.keys)
      """;

  /**
   * One statement, so one snapshot: the head in the first row, and a changed record in each. There
   * is no record after a gap, nor beyond 48 MiB, which a snapshot reads with less memory. An entry
   * is also stale if a later epoch began before its version. The journal is unlogged, so a replica
   * refuses to read it.
   */
  static final String READ_JOURNAL =
      """
      with recursive head as (select * from registrar_head where name = :name),
      walk (version, mark, keys) as (
        select version, sha256(header), '{}'::text[] from head
        union all
        select step.* from walk, lateral (
          select previous, previous_mark, keys from registrar_journal entry
          where name = :name and slot = any (array[walk.version % 16384, 16384 + walk.version % 4096,
              32768 + walk.version % 512, 49152 + walk.version % 64]::integer[])
            and version = walk.version and mark = walk.mark and previous < version
            and not exists (select from registrar_epoch where name = :name
              and epoch > entry.epoch and version < entry.version offset 0)
          limit 1) as step
        where walk.version > :after),
      changed as (
        select kind, id, (select value from registrar_record
          where name = :name and kind = named.kind and id = named.id) as value
        from (select distinct split_part(key, '/', 1) as kind, substr(key, strpos(key, '/') + 1) as id
          from walk, unnest(keys) as key
          where exists (select from walk
            where version = :after and mark = coalesce(sha256(:seen), mark))) as named)
      select epoch, version, fence, system_id, timeline, kind, id, value,
        case when row_number() over () = 1 then header end as header,
        (select min(version) from walk) as oldest
      from head left join changed on 48 << 20 >
        (select sum(64 + octet_length(id) + coalesce(octet_length(value), 0)) from changed)
      """;

  /** Asked first, to keep an error a second out of the server's log. */
  private static final String READABLE =
      "select has_table_privilege(to_regclass('registrar_journal'), 'select') is true";

  @Override
  public Commits commits(Connection connection, ServerState server) throws SQLException {
    return new CommitStatement(connection, registry, server.timeline());
  }

  @Override
  public List<StoredRecord> page(Connection connection, String kind, String id, int records)
      throws SQLException {
    List<StoredRecord> page = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(PAGE)) {
      statement.setString(1, registry.text());
      statement.setString(2, kind);
      statement.setString(3, id);
      statement.setInt(4, records);
      statement.setInt(5, PAGE_BYTES);
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          RecordKey key = SqlFailures.keyOfRow(row.getString(1), row.getString(2));
          page.add(new StoredRecord(key, row.getBytes(3)));
        }
      }
    }
    return page;
  }

  @Override
  public ChangeEvent changes(Handle handle, long version, @Nullable Header seen, long polled) {
    if (seen == null && !handle.select(READABLE).mapTo(Boolean.class).one()) {
      return new ChangeEvent.StartFromSnapshot(polled);
    }
    try {
      return handle
          .createQuery(READ_JOURNAL)
          .bind("name", registry.text())
          .bind("after", version)
          .bind("seen", seen == null ? null : seen.bytes())
          .scanResultSet((rows, context) -> step(rows.get(), version, polled));
    } catch (JdbiException e) {
      if (!PostgresFailures.isWithheld(SqlFailures.sqlOf(e))) {
        throw e;
      }
      return new ChangeEvent.StartFromSnapshot(polled); // dropped, altered or forbidden
    }
  }

  private static ChangeEvent step(ResultSet row, long version, long polled) throws SQLException {
    boolean found = row.next();
    if (!found || row.getString("kind") == null) {
      long oldest = found ? row.getLong("oldest") : 0;
      return new ChangeEvent.StartFromSnapshot(oldest > version ? oldest : polled);
    }
    HeadRow head = HeadRow.of(row);
    Batch.Builder batch = Batch.of(head.header());
    do {
      RecordKey key = new RecordKey(row.getString("kind"), row.getString("id"));
      byte[] value = row.getBytes("value");
      batch = value == null ? batch.delete(key) : batch.put(key, value);
    } while (row.next());
    return new ChangeEvent.Committed(head.version(), head.epoch(), batch.build());
  }
}
