package io.registrar.jdbc.internal.postgres;

import io.registrar.jdbc.internal.Successions;
import io.registrar.spi.RegistryName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps each succession as a row of {@code registrar_schema}, where earlier releases ignore it. Its
 * part is {@code accepted OLD NEW REGISTRY}, and its version is the timeline.
 */
record PostgresSuccessions(RegistryName registry) implements Successions {
  private static final String HAS_TABLE =
      "select where to_regclass('registrar_schema') is not null";

  private static final String READ =
      """
      select split_part(part, ' ', 3)::bigint, version from registrar_schema
      where part = concat_ws(' ', 'accepted', ?, split_part(part, ' ', 3), ?::text)
      """;

  private static final String RECORD =
      """
      with head as (
        update registrar_head set system_id = ?, timeline = ? where system_id = ? and name = ?
        returning name, system_id, timeline)
      insert into registrar_schema (part, version)
      select concat_ws(' ', 'accepted', ?, system_id, name), timeline from head
      on conflict (part) do update set version = excluded.version
      """;

  @Override
  public List<Successor> of(long old, Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet table = statement.executeQuery(HAS_TABLE)) {
      if (!table.next()) {
        return List.of();
      }
    }
    try (PreparedStatement read = connection.prepareStatement(READ)) {
      read.setLong(1, old);
      read.setString(2, registry.text());
      try (ResultSet row = read.executeQuery()) {
        List<Successor> all = new ArrayList<>();
        while (row.next()) {
          all.add(new Successor(row.getLong(1), row.getInt(2)));
        }
        return all;
      }
    }
  }

  @Override
  public boolean record(long old, Successor next, Connection connection) throws SQLException {
    try (PreparedStatement write = connection.prepareStatement(RECORD)) {
      write.setLong(1, next.systemId());
      write.setInt(2, next.timeline());
      write.setLong(3, old);
      write.setString(4, registry.text());
      write.setLong(5, old);
      return write.executeUpdate() == 1;
    }
  }
}
