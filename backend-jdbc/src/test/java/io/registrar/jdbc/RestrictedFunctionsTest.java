package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.spi.Storage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Managed services do not answer every question; a registry is kept there all the same. */
class RestrictedFunctionsTest {
  private static final List<String> FUNCTIONS =
      List.of("pg_current_wal_lsn()", "pg_walfile_name(pg_lsn)", "pg_control_system()");

  @Test
  void userWithoutPermission() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    String user = "customer_" + database.name();
    database.sql("create role " + user + " login password '" + PostgresServer.PASSWORD + "'");
    database.sql("grant create on schema public to " + user);
    for (String function : FUNCTIONS) {
      database.sql("revoke execute on function " + function + " from public");
    }
    database.sql("revoke select on pg_cursors from public"); // every read names it for Pgpool
    assertWorks(database, Map.of("jdbc_user", user));
  }

  /** As Amazon Aurora does where {@code wal_level} is not {@code logical}. */
  @Test
  void aServerThatAnswersWithAnErrorOfItsOwn() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    database.sql("create schema managed");
    for (String function : FUNCTIONS) {
      database.sql(
          "create function managed."
              + function
              + " returns table (system_identifier bigint) language plpgsql as"
              + " $$ begin raise exception 'not supported by this service'; end $$");
    }
    database.sql(
        "alter database " + database.name() + " set search_path = managed, pg_catalog, public");
    assertWorks(database, Map.of());
  }

  private static void assertWorks(TestDatabase database, Map<String, String> options)
      throws Exception {
    try (Storage storage = database.open(options)) {
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "1"), TestDatabase.TIMEOUT);
      assertThat(storage.gauges()).containsEntry("timeline", 0L);
      assertThat(storage.toRemember()).isEmpty();
    }
    try (Storage storage = database.open(options)) {
      TestDatabase.lead(storage).commit(TestDatabase.put("b", "2"), TestDatabase.TIMEOUT);
      assertThat(TestDatabase.records(storage)).containsOnlyKeys("a", "b");
    }
  }
}
