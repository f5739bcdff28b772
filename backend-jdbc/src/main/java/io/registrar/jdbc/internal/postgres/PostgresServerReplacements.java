package io.registrar.jdbc.internal.postgres;

import io.registrar.jdbc.internal.ServerReplacements;
import io.registrar.spi.RegistryName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps each succession as a row of {@code registrar_schema}, where earlier releases ignore it. Its
 * part is {@code accepted OLD NEW REGISTRY}, and its version is the timeline.
 */
record PostgresServerReplacements(RegistryName registry) implements ServerReplacements {
  private static final String HAS_TABLE =
      "select where to_regclass('registrar_schema') is not null and to_regclass('registrar_head') is not null";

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
    if (!hasTables(connection)) {
      return List.of();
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
  public Optional<Long> lastWrittenOn(Connection connection) throws SQLException {
    if (!hasTables(connection)) {
      return Optional.empty();
    }
    try (PreparedStatement read =
        connection.prepareStatement("select system_id from registrar_head where name = ?")) {
      read.setString(1, registry.text());
      try (ResultSet row = read.executeQuery()) {
        return row.next() ? Optional.of(row.getLong(1)) : Optional.empty();
      }
    }
  }

  private static boolean hasTables(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet table = statement.executeQuery(HAS_TABLE)) {
      return table.next();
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
