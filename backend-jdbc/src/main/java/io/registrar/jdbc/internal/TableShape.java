package io.registrar.jdbc.internal;

import io.registrar.spi.IncompatibleException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jdbi.v3.core.statement.Query;

/**
 * The expected table definitions, used to detect an unrelated table with the same name.
 *
 * @param tables the columns of each
 */
public record TableShape(Map<String, List<String>> tables) {
  /**
   * @param existing gives the name of a table and the description of a column in each row
   * @param elsewhere how to choose another place for the tables
   * @throws IncompatibleException if a table is missing, or has other columns or another key
   */
  public void check(Query existing, DatabaseAddress address, String elsewhere)
      throws IncompatibleException {
    Map<String, TreeSet<String>> found = new TreeMap<>();
    existing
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
                + "; give "
                + elsewhere
                + " in --jdbc_url, or rename that table");
      }
    }
  }
}
