package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.Deadline;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a database or a role allows its sessions does not end ours. */
class SessionLimitsTest {
  /** Sessions of ours that have done nothing for longer than they would be allowed to. */
  private static final String QUIET =
      """
      select pid from pg_stat_activity
      where datname = current_database() and application_name like 'registrar%%'
        and state = '%s' and state_change < clock_timestamp() - interval '2300 ms'
      """;

  @Test
  @Tag("slow")
  void aQuietSessionAndALongReadGoOn() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    TestDatabase server = new TestDatabase(database.server(), "postgres");
    for (String limit :
        List.of(
            "idle_session_timeout",
            "transaction_timeout",
            "idle_in_transaction_session_timeout",
            "statement_timeout",
            "lock_timeout")) {
      if (!server.sql("select name from pg_settings where name = '" + limit + "'").isEmpty()) {
        server.sql("alter database " + database.name() + " set " + limit + " = '2s'");
      }
    }
    try (Storage storage = database.open()) {
      StorageSession session = TestDatabase.lead(storage);
      session.commit(TestDatabase.put("a", "1"), TestDatabase.TIMEOUT);
      try (Snapshot reading = storage.read(TestDatabase.TIMEOUT)) {
        await(database, "idle");
        await(database, "idle in transaction");
        assertThat(reading.next()).isPresent();
        assertThat(reading.next()).isEmpty();
      }
    }
  }

  private static void await(TestDatabase database, String state) {
    Deadline.after(TestDatabase.TIMEOUT)
        .await(
            "a session was " + state + " for long",
            () -> {
              try {
                return !database.sql(QUIET.formatted(state)).isEmpty();
              } catch (SQLException e) {
                throw new AssertionError(e);
              }
            });
  }
}
