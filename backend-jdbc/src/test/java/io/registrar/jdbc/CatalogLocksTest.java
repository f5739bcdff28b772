package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import org.junit.jupiter.api.Test;

/** Whoever needs a locked catalog queues behind a VACUUM FULL that waits for it. */
class CatalogLocksTest {
  private static final String LOCKED_TABLES =
      """
      select relname from pg_locks join pg_class on pg_class.oid = relation
      where relkind = 'r' and pid in (
        select pid from pg_stat_activity
        where datname = current_database() and state = 'idle in transaction')
      """;

  @Test
  void anOpenSnapshotLocksOnlyOurOwnTables() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (Storage storage = database.open()) {
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "1"), TestDatabase.TIMEOUT);
      try (Snapshot snapshot = storage.read(TestDatabase.TIMEOUT)) {
        assertThat(snapshot.next()).isPresent();
        assertThat(database.sql(LOCKED_TABLES)).containsOnly("registrar_head", "registrar_record");
      }
    }
  }
}
