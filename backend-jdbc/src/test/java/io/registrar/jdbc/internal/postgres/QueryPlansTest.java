package io.registrar.jdbc.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.jdbc.TestDatabase;
import io.registrar.jdbc.internal.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * How the server goes about our statements. It plans each once a session, and keeps the plan while
 * the registry grows: so the plans for an empty registry matter as much as those for a large one.
 */
class QueryPlansTest {
  private static final String WHOLE_KEY = "Index Cond: ((name = %s) AND (kind = %s) AND (id = %s))";

  @Test
  void statementsUseThePrimaryKeyWhenEmpty() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    database.open().close();
    mustGoByThePrimaryKey(database);
    database.sql("analyze registrar_record");
    mustGoByThePrimaryKey(database);
  }

  @Test
  @Tag("long")
  void statementsUseThePrimaryKeyAtAMillionRecords() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    database.open().close();
    fill(database, 1_000_000);
    database.sql("analyze registrar_record");
    mustGoByThePrimaryKey(database);
  }

  private static void mustGoByThePrimaryKey(TestDatabase database) throws SQLException {
    try (Connection connection = database.server().connect(database.name())) {
      SessionSetup.apply(connection);
      assertThat(explain(connection, CommitStatement.SQL))
          .contains(
              "registrar_head_pkey",
              "registrar_record_pkey",
              String.format(WHOLE_KEY, "head_1.name", "gone.kind", "gone.id"))
          .doesNotContain("Seq Scan", "Hash Join", "Merge Join", "Join Filter", "Materialize");
      assertThat(explain(connection, PostgresRecords.PAGE))
          .contains("registrar_record_pkey")
          .doesNotContain("Seq Scan", "Sort");
      assertThat(explain(connection, PostgresRecords.READ_JOURNAL.replaceAll("(?<!:):[a-z]+", "?")))
          .contains("registrar_journal_pkey", "registrar_epoch_pkey")
          .containsPattern("Index Cond: .*slot = ANY")
          .containsPattern("Index Cond: .*name = .*kind = .*id = ")
          .doesNotContain("Seq Scan");
      for (Sql which : EnumSet.range(Sql.READ_HEAD, Sql.END_UNRENEWED_LEASE)) {
        String sql = PostgresSql.of(which);
        assertThat(explain(connection, sql.replaceAll("(?<!:):[a-z]+", "?")))
            .containsAnyOf("registrar_head_pkey", "registrar_epoch_pkey", "registrar_lease_pkey")
            .doesNotContain("Seq Scan");
      }
    }
  }

  private static String explain(Connection connection, String sql) throws SQLException {
    int parameter = 0;
    StringBuilder numbered = new StringBuilder();
    for (char c : sql.toCharArray()) {
      numbered.append(c == '?' ? "$" + ++parameter : "" + c);
    }
    StringBuilder plan = new StringBuilder();
    try (var statement = connection.createStatement()) {
      statement.execute("deallocate all");
      statement.execute("prepare it as " + numbered);
      String arguments = parameter == 0 ? "" : "(null" + ", null".repeat(parameter - 1) + ")";
      try (var row = statement.executeQuery("explain execute it" + arguments)) {
        while (row.next()) {
          plan.append(row.getString(1)).append('\n');
        }
      }
    }
    return plan.toString();
  }

  private static void fill(TestDatabase database, int records) throws SQLException {
    database.sql(
        "insert into registrar_record select 'registry', 'test', 'r' || n,"
            + " convert_to(rpad('value ' || n, 300, 'x'), 'UTF8') from generate_series(1, "
            + records
            + ") n");
    database.sql("update registrar_head set version = 1");
  }
}
