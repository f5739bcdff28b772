package io.registrar.jdbc.internal.postgres;

import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.OptionSpelling;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/**
 * The expected table definitions, used to detect an unrelated table with the same name.
 *
 * @param tables the columns of each
 */
public record TableShape(Map<String, List<String>> tables) {
  /** The definitions of version 1. */
  public static final TableShape FIRST =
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

  /**
   * @throws IncompatibleException if a table is missing, or has other columns or another key
   */
  void check(Handle handle, DatabaseAddress address, OptionSpelling spelling)
      throws IncompatibleException {
    Map<String, TreeSet<String>> found = new TreeMap<>();
    handle
        .createQuery(COLUMNS.replace("TABLES", names()))
        .map((row, context) -> Map.entry(row.getString(1), row.getString(2)))
        .forEach(
            column ->
                found
                    .computeIfAbsent(column.getKey(), t -> new TreeSet<>())
                    .add(column.getValue()));
    for (Map.Entry<String, List<String>> table : tables.entrySet()) {
      TreeSet<String> expected = new TreeSet<>(table.getValue());
      TreeSet<String> columns = found.getOrDefault(table.getKey(), new TreeSet<>());
      if (!columns.equals(expected)) {
        throw new IncompatibleException(
            "the table "
                + table.getKey()
                + " at "
                + address
                + " is not the registrar's: it has the columns "
                + columns
                + ", but should have "
                + expected
                + "; give another schema with currentSchema=NAME in "
                + spelling.of("jdbc_url")
                + ", or rename that table");
      }
    }
  }

  private String names() {
    return tables.keySet().stream()
        .map(name -> "to_regclass('" + name + "')")
        .collect(Collectors.joining(", "));
  }
}
