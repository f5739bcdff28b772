package io.registrar.jdbc.internal.postgres;

import io.registrar.jdbc.internal.RecordTable;
import io.registrar.jdbc.internal.ServerState;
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
import org.jspecify.annotations.Nullable;

/** Records in {@code text collate "C"} keys and {@code bytea} values. */
final class PostgresRecords implements RecordTable {
  private static final String BEGIN =
      "begin transaction isolation level repeatable read, read only";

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
      """;

  private final RegistryName registry;

  PostgresRecords(RegistryName registry) {
    this.registry = registry;
  }

  @Override
  public Commits commits(Connection connection, ServerState server) throws SQLException {
    return new CommitStatement(connection, registry, server.timeline());
  }

  @Override
  public void beginSnapshot(Handle handle) {
    handle.execute(BEGIN);
  }

  @Override
  public ChangeEvent changes(Handle handle, long after, @Nullable Header seen, long polled) {
    return PostgresJournal.changes(handle, registry.text(), after, seen, polled);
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
          RecordKey key = new RecordKey(row.getString(1), row.getString(2));
          page.add(new StoredRecord(key, row.getBytes(3)));
        }
      }
    }
    return page;
  }
}
