package io.registrar.jdbc;

import static io.registrar.jdbc.TestDatabase.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Accounts with the manual's grant replace each other, and the views' definer is dropped. */
@Tag("slow")
class MariaDbChangingUserTest {
  private static final String RIGHTS =
      "SELECT, INSERT, UPDATE, DELETE, CREATE, CREATE VIEW, SHOW VIEW, DROP";

  private MySqlServer server;
  private String database;

  MySqlServer.Flavour flavour() {
    return MySqlServer.Flavour.MARIADB;
  }

  @BeforeEach
  void createDatabase() throws Exception {
    server = MySqlServer.shared(flavour());
    database = server.createDatabase();
  }

  @Test
  void theNextUserWritesQueriesDumpsAndReplacesViews() throws Exception {
    String first = user("first", RIGHTS);
    try (Storage storage = open(first)) {
      ViewsTest.fill(storage);
    }
    server.sql("", "drop user " + first);
    String second = user("second", RIGHTS);
    try (Storage storage = open(second)) {
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "1"), TIMEOUT);
      assertThat(TestDatabase.records(storage)).containsEntry("a", "1");
    }
    assertThat(run("mysql", second, "-Ne", "select count(*) from registrar_agent", database))
        .endsWith("3\n");
    String gtids = flavour() == MySqlServer.Flavour.MYSQL ? "--set-gtid-purged=OFF" : "--hex-blob";
    assertThat(
            run("mysqldump", second, "--single-transaction", "--no-tablespaces", gtids, database))
        .contains("Final view structure for view `registrar_agent`")
        .doesNotContain("does not exist");

    server.sql(database, "update registrar_schema set version = 1 where part = 'views'");
    open(second).close();
    assertThat(server.sql(database, "select version from registrar_schema where part = 'views'"))
        .containsExactly("2");
  }

  @Test
  void aUserWhoIsLockedOutIsToldTheRemedy() throws Exception {
    open(user("first", RIGHTS)).close();
    String second = user("second", "CREATE");
    assertThatThrownBy(() -> open(second))
        .hasMessageContainingAll("each new one needs the same grant", "GRANT " + RIGHTS);
  }

  private String user(String kind, String rights) throws Exception {
    String name = kind + "_" + database;
    String password = Files.readString(server.passwordFile());
    server.sql("", "create user " + name + " identified by '" + password + "'");
    server.sql("", "grant " + rights + " on " + database + ".* to " + name);
    server.sql("", "grant " + server.rightToAsk() + " on *.* to " + name);
    return name;
  }

  private Storage open(String user) throws Exception {
    Map<String, String> options = new HashMap<>(server.options(server.url(database)));
    options.put("jdbc_user", user);
    JdbcStorageProvider jdbc = new JdbcStorageProvider();
    return jdbc.open(
        StorageSettings.read(jdbc, RegistryName.DEFAULT, Path.of("."), options), TIMEOUT);
  }

  private String run(String program, String user, String... arguments) throws Exception {
    Process process =
        server.client(program, user, List.of(arguments)).redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
