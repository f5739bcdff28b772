package io.registrar.jdbc;

import static io.registrar.jdbc.TestDatabase.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.jdbc.internal.postgres.PostgresDialect;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The manual's set-up for users that are replaced and then dropped. */
class ChangingUserTest {
  private final TestDatabase database;
  private final TestRoles roles;

  ChangingUserTest() throws Exception {
    database = TestDatabase.fresh();
    roles = new TestRoles(database);
  }

  @Test
  void theNextUserTakesOverFromADroppedOneAndUpgrades() throws Exception {
    String lasting = roles.lasting();
    String first = roles.actingAs(lasting);
    String second = roles.actingAs(lasting);
    try (Storage storage = roles.open(first)) {
      ViewsTest.fill(storage);
      assertThat(storage.warnings()).isEmpty();
    }
    try (Connection left =
            DriverManager.getConnection(database.url(), first, PostgresServer.PASSWORD);
        Statement holding = left.createStatement()) {
      left.setAutoCommit(false);
      holding.execute("update registrar_head set owner = owner");
      database.sql("drop owned by " + first + "; drop role " + first);
      database.sql("update registrar_schema set version = 1 where part = 'views'");
      writeAndUpgrade(second);
      assertThat(left.isValid(20)).isFalse();
    }
    database.sql("set role " + lasting + "; table registrar_full_history");
    assertThat(database.sql("select id from registrar_agent")).hasSize(3);
    assertThat(database.sql("select version from registrar_schema where part = 'views'"))
        .containsExactly("2");
  }

  @Test
  void aUserWhoIsLockedOutIsToldTheRemedy() throws Exception {
    String first = roles.master();
    roles.open(first).close();
    String lasting = roles.lasting();
    String second = roles.actingAs(lasting);
    assertThatThrownBy(() -> roles.open(second))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContainingAll("REASSIGN OWNED", "SET role", "A user that changes");

    database.sql("grant all on all tables in schema public to " + lasting);
    assertThatThrownBy(() -> writeAndUpgrade(second))
        .hasMessageContainingAll("must be owner", "REASSIGN OWNED");

    database.sql("reassign owned by " + first + " to " + lasting);
    database.sql("drop owned by " + first + "; drop role " + first);
    writeAndUpgrade(second);
  }

  private void writeAndUpgrade(String user) throws StorageException {
    JdbcStorageProvider next =
        new JdbcStorageProvider(
            address ->
                new PostgresDialect(address.url(), TableUpgradeTest.nextTables(), Map.of())
                    .address());
    try (Storage storage = next.open(database.settings(Map.of("jdbc_user", user)), TIMEOUT)) {
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "1"), TIMEOUT);
      storage.upgrade(2, TIMEOUT);
      assertThat(TestDatabase.records(storage)).containsEntry("a", "1");
      assertThat(storage.warnings()).isEmpty();
    }
  }
}
