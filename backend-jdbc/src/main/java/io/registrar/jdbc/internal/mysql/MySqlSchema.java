package io.registrar.jdbc.internal.mysql;

import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.SqlScripts;
import io.registrar.jdbc.internal.TableShape;
import io.registrar.spi.IncompatibleException;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tables and views. Each definition commits by itself here, so each can be repeated, and the
 * version is written last.
 */
record MySqlSchema(Handle handle, DatabaseAddress address, ServerState server) {
  private static final Logger LOG = LoggerFactory.getLogger(MySqlSchema.class);

  private static final TableShape SHAPE =
      new TableShape(
          Map.of(
              "registrar_server",
                  List.of("id int key", "system_id bigint", "timeline int", "server_id bigint"),
              "registrar_head",
                  List.of(
                      "name varbinary key",
                      "epoch bigint",
                      "version bigint",
                      "fence bigint",
                      "header blob",
                      "owner blob",
                      "system_id bigint",
                      "timeline int"),
              "registrar_record",
                  List.of(
                      "name varbinary key",
                      "kind varbinary key",
                      "id varbinary key",
                      "bytes int",
                      "value mediumblob"),
              "registrar_epoch",
                  List.of(
                      "name varbinary key",
                      "epoch bigint key",
                      "version bigint",
                      "owner blob",
                      "acquired_at datetime",
                      "timeline int"),
              "registrar_lease",
                  List.of(
                      "name varbinary key",
                      "term bigint",
                      "holder text",
                      "address text",
                      "expires_at datetime"),
              "registrar_journal",
                  List.of(
                      "name varbinary key",
                      "slot int key",
                      "version bigint",
                      "mark binary",
                      "previous bigint",
                      "previous_mark binary",
                      "changed mediumblob")));

  private static final String OURS =
      " where table_schema = database() and table_name like 'registrar%'";

  private static final String COLUMNS =
      "select table_name, concat(column_name, ' ', data_type, if(column_key = 'PRI', ' key', ''))"
          + " from information_schema.columns"
          + OURS;

  /** Creates what is missing, and validates what exists. */
  void ensure() throws SQLException, IncompatibleException {
    int version = engines().containsKey("registrar_schema") ? version("tables") : 0;
    if (version > 1) {
      throw new IncompatibleException(
          "the tables at "
              + address
              + " are of version "
              + version
              + ", made by a newer program; this one knows version 1: use the newer program");
    } else if (version == 0) {
      SqlScripts.run(handle, "mysql-tables.sql");
    }
    SHAPE.check(handle.createQuery(COLUMNS), address, "another database");
    for (Map.Entry<String, String> table : engines().entrySet()) {
      if (SHAPE.tables().containsKey(table.getKey()) && !table.getValue().equals("InnoDB")) {
        throw new IncompatibleException(
            "the table "
                + table.getKey()
                + " at "
                + address
                + " has the engine "
                + table.getValue()
                + ", which is not known to commit atomically: run ALTER TABLE "
                + table.getKey()
                + " ENGINE=InnoDB");
      }
    }
    if (version == 0) {
      handle.execute(
          "insert into registrar_server values (1, ?, 1, @@server_id) on duplicate key update id = id",
          1 + new SecureRandom().nextLong(Long.MAX_VALUE));
      remember("tables");
    }
    if (version("views") == 0) {
      addViews();
    }
  }

  /** A master that may not create the views still works. */
  private void addViews() throws SQLException {
    try {
      SqlScripts.run(handle, "mysql-views.sql");
      remember("views");
    } catch (SQLException e) {
      if (SqlFailures.isOutage(address.dialect(), e)) {
        throw e;
      }
      LOG.info("{} could not create the views at {}: {}", server.user(), address, e.getMessage());
    }
  }

  private Map<String, String> engines() {
    return handle
        .createQuery(
            "select table_name, coalesce(engine, 'VIEW') from information_schema.tables" + OURS)
        .map((row, context) -> Map.entry(row.getString(1), row.getString(2)))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private int version(String part) {
    return handle
        .select("select version from registrar_schema where part = ?", part)
        .mapTo(Integer.class)
        .findOne()
        .orElse(0);
  }

  private void remember(String part) {
    handle.execute(
        "insert into registrar_schema values (?, 1) on duplicate key update part = part", part);
  }
}
