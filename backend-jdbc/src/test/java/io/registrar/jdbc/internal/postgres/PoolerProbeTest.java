package io.registrar.jdbc.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.jdbc.PoolingProxy;
import io.registrar.jdbc.TestDatabase;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A pooler between the master and the server. */
class PoolerProbeTest {
  @Test
  void sessionPoolerIsAccepted() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (PoolingProxy pooler = pooler(database, PoolingProxy.Mode.SESSION);
        Storage storage = database.open(through(pooler, database));
        Connection person = database.server().connect(database.name());
        Statement statement = person.createStatement()) {
      person.setAutoCommit(false);
      statement.execute("update registrar_head set owner = 'me'");
      // The server's own number of the waiting process is needed to find who blocks it.
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "1"), TestDatabase.TIMEOUT);
      assertThat(TestDatabase.records(storage)).isEqualTo(Map.of("a", "1"));
    }
  }

  @Test
  void transactionPoolerIsRefused() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (PoolingProxy pooler = pooler(database, PoolingProxy.Mode.TRANSACTION)) {
      for (int attempt = 0; attempt < 3; attempt++) {
        assertThatThrownBy(() -> database.open(through(pooler, database)).close())
            .isInstanceOf(IncompatibleException.class)
            .hasMessageContaining("pool_mode = session");
      }
    }
    assertThat(database.sql("select to_regclass('registrar_head') is null")).containsExactly("t");
  }

  @Test
  void unknownStartupParametersMustBeIgnoredByThePooler() {
    SQLException refused =
        new SQLException("FATAL: unsupported startup parameter: search_path", "08P01");
    assertThat(PoolerProbe.explained(refused).getMessage())
        .contains("add it to ignore_startup_parameters", "search_path");
    SQLException other = new SQLException("FATAL: too many clients", "53300");
    assertThat((Object) PoolerProbe.explained(other)).isSameAs(other);
  }

  @Test
  void theSchemaCountsThoughThePoolerIgnoredItAtTheLogin() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    database.sql("create schema \"it's\"");
    String url = database.url() + "?currentSchema=%22it's%22";
    try (Connection connection =
            DriverManager.getConnection(url, PostgresServer.USER, PostgresServer.PASSWORD);
        Statement statement = connection.createStatement()) {
      statement.execute("set search_path = public");
      SessionSetup.apply(connection);
      ResultSet row = statement.executeQuery("select current_schema()");
      assertThat(row.next()).isTrue();
      assertThat(row.getString(1)).isEqualTo("it's");
    }
  }

  private static PoolingProxy pooler(TestDatabase database, PoolingProxy.Mode mode)
      throws Exception {
    return new PoolingProxy(database.server().address(), mode);
  }

  private static Map<String, String> through(PoolingProxy pooler, TestDatabase database) {
    return Map.of("jdbc_url", PostgresServer.url(pooler.address(), database.name()));
  }
}
