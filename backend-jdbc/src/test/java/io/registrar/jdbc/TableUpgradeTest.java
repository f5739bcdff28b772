package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.jdbc.internal.postgres.PostgresDialect;
import io.registrar.jdbc.internal.postgres.TableShape;
import io.registrar.jdbc.internal.postgres.TableVersion;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tables of this release, and the next one, which would have a column and a table more. */
@Tag("slow")
class TableUpgradeTest {
  private static final int NEXT = 2;
  private static final String TABLES = "select version from registrar_schema where part = 'tables'";

  private final JdbcStorageProvider next =
      new JdbcStorageProvider(
          address -> new PostgresDialect(address.url(), nextTables(), Map.of()).address());
  private final TestDatabase database;

  TableUpgradeTest() throws Exception {
    database = TestDatabase.fresh();
  }

  static List<TableVersion> nextTables() {
    Map<String, List<String>> tables = new HashMap<>(TableVersion.ALL.get(0).shape().tables());
    tables.put("registrar_note", List.of("name text C key"));
    List<String> columns = new ArrayList<>(tables.get("registrar_record"));
    columns.add("note text");
    tables.put("registrar_record", columns);
    List<TableVersion> versions = new ArrayList<>(TableVersion.ALL);
    versions.add(new TableVersion(NEXT, NEXT, "next-tables.sql", new TableShape(tables)));
    return versions;
  }

  private Storage openNext() throws StorageException {
    return next.open(database.settings(Map.of()), TestDatabase.TIMEOUT);
  }

  private static void write(Storage storage, String value) throws StorageException {
    try (StorageSession session = TestDatabase.lead(storage)) {
      session.commit(TestDatabase.put("a", value), TestDatabase.TIMEOUT);
      assertThat(TestDatabase.records(storage)).containsEntry("a", value);
    }
  }

  @Test
  void aTableThatAnUpgradeAddsIsPrivateToo() throws Exception {
    String anon = new TestRoles(database).role("");
    try (Storage storage = openNext()) {
      database.sql(
          "alter default privileges for role " + owner() + " grant all on tables to " + anon);
      storage.upgrade(NEXT, TestDatabase.TIMEOUT);
    }
    assertThatThrownBy(() -> database.sql("set role " + anon + "; table registrar_note"))
        .hasMessageContaining("permission denied");
  }

  private String owner() throws Exception {
    return database
        .sql("select tableowner from pg_tables where tablename = 'registrar_head'")
        .get(0);
  }

  @Test
  void upgradesOnRequestWhileMastersWrite() throws Exception {
    try (Storage old = database.open();
        Storage standby = openNext();
        Storage leading = openNext()) {
      write(old, "1");
      write(leading, "2");
      write(old, "3");
      leading.upgrade(1, TestDatabase.TIMEOUT);
      write(old, "4");
      StorageSession session = TestDatabase.lead(leading);
      session.commit(TestDatabase.put("a", "5"), TestDatabase.TIMEOUT);
      leading.upgrade(NEXT, TestDatabase.TIMEOUT);
      session.commit(TestDatabase.put("a", "6"), TestDatabase.TIMEOUT);
      assertThat(TestDatabase.records(standby)).containsEntry("a", "6");
      write(standby, "7");
    }
    assertThat(database.sql(TABLES)).containsExactly("2");
    assertThatThrownBy(database::open)
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("version 2")
        .hasMessageContaining("use the newer program");
    try (Storage again = openNext()) {
      write(again, "8");
    }
  }

  @Test
  void concurrentUpgradesApplyOnce() throws Exception {
    database.open().close();
    List<CompletableFuture<Void>> upgrades = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      upgrades.add(
          CompletableFuture.runAsync(
              () -> {
                try (Storage storage = openNext()) {
                  storage.upgrade(NEXT, TestDatabase.TIMEOUT);
                } catch (StorageException e) {
                  throw new AssertionError(e);
                }
              },
              task -> new Thread(task).start()));
    }
    for (CompletableFuture<Void> upgrade : upgrades) {
      upgrade.get();
    }
    assertThat(database.sql(TABLES)).containsExactly("2");
  }

  @Test
  void interruptedUpgradeChangesNothing() throws Exception {
    try (Storage storage = openNext()) {
      write(storage, "1");
      try (Connection reading = database.server().connect(database.name());
          Statement statement = reading.createStatement()) {
        reading.setAutoCommit(false);
        statement.execute("lock table registrar_record in access share mode");
        // The script creates registrar_note, then blocks on altering the locked table.
        assertThatThrownBy(() -> storage.upgrade(NEXT, Duration.ofSeconds(2)))
            .isInstanceOf(UnavailableException.class);
      }
      assertThat(database.sql("select to_regclass('registrar_note')")).containsOnly("null");
      try (Storage old = database.open()) {
        write(old, "2");
      }
      storage.upgrade(NEXT, TestDatabase.TIMEOUT);
      write(storage, "3");
    }
    assertThat(database.sql(TABLES)).containsExactly("2");
  }

  @Test
  void registriesSharingTablesAreUpgradedTogether() throws Exception {
    Storage other =
        next.open(database.settings(new RegistryName("other"), Map.of()), TestDatabase.TIMEOUT);
    try (other;
        Storage storage = openNext()) {
      write(other, "1");
      write(storage, "1");
      assertThatThrownBy(() -> storage.upgrade(NEXT, TestDatabase.TIMEOUT))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("shared with other");
      database.open().close();
      other.upgrade(NEXT, TestDatabase.TIMEOUT);
      write(storage, "2");
    }
    assertThat(database.sql(TABLES)).containsExactly("2");
  }
}
