package io.registrar.jdbc.internal.postgres;

import java.util.List;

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
  /** All supported versions, oldest first. */
  public static final List<TableVersion> ALL =
      List.of(new TableVersion(1, 1, "tables.sql", TableShape.FIRST));
}
