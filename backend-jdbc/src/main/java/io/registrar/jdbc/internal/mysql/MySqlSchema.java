package io.registrar.jdbc.internal.mysql;

import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.SqlScripts;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.OptionSpelling;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.List;
import org.jdbi.v3.core.Handle;

/** Each definition commits by itself, so each can be repeated, and the version is written last. */
record MySqlSchema(Handle handle, DatabaseAddress address, OptionSpelling spelling) {

  /** A star marks the primary key. */
  private static final String EXPECTED =
      """
      registrar_server: *id int, system_id bigint, timeline int, server_id bigint
      registrar_head: *name varbinary, epoch bigint, version bigint, fence bigint, header blob, \
      owner blob, system_id bigint, timeline int
      registrar_record: *name varbinary, *kind varbinary, *id varbinary, value mediumblob, bytes int
      registrar_epoch: *name varbinary, *epoch bigint, version bigint, owner blob, \
      acquired_at datetime, timeline int
      registrar_lease: *name varbinary, term bigint, holder text, address text, expires_at datetime
      registrar_journal: *name varbinary, *slot int, version bigint, previous_mark binary, \
      changed mediumblob
      """;

  private static final String COLUMNS =
      "select concat(if(column_key = 'PRI', '*', ''), column_name, ' ', data_type) from information_schema.columns where table_schema = database() and table_name = ? order by ordinal_position";

  private static final String ENGINE =
      "select engine from information_schema.tables where table_schema = database() and table_name = ?";

  /** Creates what is missing, and validates what exists. */
  void ensure() throws SQLException, IncompatibleException {
    int version = texts(ENGINE, "registrar_schema").isEmpty() ? 0 : version("tables");
    if (version > 1) {
      throw refusal("registrar_schema", "is of version " + version + ": use the newer program");
    } else if (version == 0) {
      SqlScripts.run(handle, "mysql-tables.sql");
    }
    for (String[] table : EXPECTED.lines().map(line -> line.split(": ", 2)).toList()) {
      check(table[0], table[1]);
    }
    if (version == 0) {
      handle.execute(
          "insert into registrar_server values (1, ?, 1, @@server_id) on duplicate key update id = id",
          1 + new SecureRandom().nextLong(Long.MAX_VALUE));
      handle.execute("replace into registrar_schema values ('tables', 1)");
    }
    new MySqlViews(handle, address).ensure(version("views"));
  }

  private void check(String table, String expected) throws IncompatibleException {
    String columns = String.join(", ", texts(COLUMNS, table));
    if (!columns.equals(expected)) {
      String found = "has the columns [" + columns + "], but should have [" + expected;
      throw refusal(
          table,
          found
              + "]: give another database in "
              + spelling.of("jdbc_url")
              + ", or rename that table");
    } else if (!texts(ENGINE, table).contains("InnoDB")) {
      throw refusal(table, "may not commit atomically: ALTER TABLE " + table + " ENGINE=InnoDB");
    }
  }

  private IncompatibleException refusal(String table, String why) {
    return new IncompatibleException("the table " + table + " at " + address + " " + why);
  }

  private List<String> texts(String sql, String parameter) {
    return handle.select(sql, parameter).mapTo(String.class).list();
  }

  private int version(String part) {
    List<String> found = texts("select version from registrar_schema where part = ?", part);
    return found.isEmpty() ? 0 : Integer.parseInt(found.get(0));
  }
}
