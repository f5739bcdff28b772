package io.registrar.jdbc.internal.postgres;

import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.TableShape;
import io.registrar.spi.IncompatibleException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/**
 * A version of the tables, and the migration from the previous one. Masters read and write during
 * the migration, so everything that their statements use is kept, and a new column has a default.
 *
 * @param number from 1, without a gap
 * @param level the feature level of a registry that allows it
 * @param script migrates from the previous version, or creates the first
 * @param shape the resulting table definitions
 */
public record TableVersion(int number, int level, String script, TableShape shape) {
  /** The definitions of version 1. */
  private static final TableShape FIRST =
      new TableShape(
          Map.of(
              "registrar_head",
              List.of(
                  "name text C key",
                  "epoch bigint",
                  "version bigint",
                  "fence bigint",
                  "header bytea",
                  "owner text",
                  "system_id bigint",
                  "timeline integer"),
              "registrar_record",
              List.of("name text C key", "kind text C key", "id text C key", "value bytea"),
              "registrar_epoch",
              List.of(
                  "name text C key",
                  "epoch bigint key",
                  "version bigint",
                  "owner text",
                  "acquired_at timestamp with time zone",
                  "timeline integer"),
              "registrar_lease",
              List.of(
                  "name text C key",
                  "term bigint",
                  "holder text",
                  "address text",
                  "expires_at timestamp with time zone")));

  private static final String COLUMNS =
      """
      select c.relname as table_name, a.attname || ' ' || format_type(a.atttypid, a.atttypmod)
        || coalesce((select ' C' from pg_collation l
             where l.oid = a.attcollation and l.collname = 'C'), '')
        || coalesce((select ' key' from pg_index i
             where i.indrelid = c.oid and i.indisprimary and a.attnum = any (i.indkey)), '')
        as description
      from pg_class c join pg_attribute a on a.attrelid = c.oid
      where c.oid = any (array[TABLES]::oid[])
        and a.attnum > 0 and not a.attisdropped
      """;

  /** All supported versions, oldest first. */
  public static final List<TableVersion> ALL = List.of(new TableVersion(1, 1, "tables.sql", FIRST));

  /** Refuses tables that are not of this version. */
  void check(Handle handle, DatabaseAddress address) throws IncompatibleException {
    String names =
        shape.tables().keySet().stream()
            .map(name -> "to_regclass('" + name + "')")
            .collect(Collectors.joining(", "));
    shape.check(
        handle.createQuery(COLUMNS.replace("TABLES", names)),
        address,
        "another schema with currentSchema=NAME");
  }
}
