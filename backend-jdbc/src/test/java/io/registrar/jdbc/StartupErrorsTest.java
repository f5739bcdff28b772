package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.spi.Candidate;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Floor;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What cannot be used is refused, and the message says what to do. */
@Tag("slow")
class StartupErrorsTest {
  private static final String SECRET = "wrong secret";

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "postgresql://host/db",
        "jdbc:oracle://host/db",
        "jdbc:postgresql://host:notaport/db",
        "jdbc:postgresql://host/db?user=u&password=wrong secret",
        "jdbc:postgresql://host/db;user=u;password=wrong secret",
        "jdbc:h2:mem:db;PWD=wrong secret",
        "jdbc:p6spy:postgresql://host/db?sslpassword=wrong secret",
        "postgres://u:wrong secret?@host/db",
        "jdbc:postgresql://u:wrong secret@host/db"
      })
  void invalidUrlOrUrlWithPassword(String url) throws Exception {
    assertThatThrownBy(() -> TestDatabase.fresh().open(Map.of("jdbc_url", url)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("--jdbc_url")
        .hasMessageNotContaining(SECRET);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0secs", "10ms", "999ms", "soon"})
  void aLeaseThatNobodyCouldRenewInTime(String lease) throws Exception {
    assertThatThrownBy(() -> TestDatabase.fresh().open(Map.of("jdbc_lease", lease)).close())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("--jdbc_lease")
        .hasMessageContaining(lease);
  }

  @Test
  void aWrongPasswordWhichIsShownNowhere() throws Exception {
    Path file = Files.writeString(directory.resolve("password"), SECRET + "\n");
    assertThatThrownBy(() -> TestDatabase.fresh().open(Map.of("jdbc_password_file", "" + file)))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("password authentication failed")
        .satisfies(StartupErrorsTest::showsNoSecret);
    assertThatThrownBy(() -> TestDatabase.fresh().open(Map.of("jdbc_password_file", "/no/such")))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContainingAll("--jdbc_password_file=/no/such", "no such file");
  }

  @Test
  void aPasswordFileInACodePageOfWindows() throws Exception {
    Path file = Files.write(directory.resolve("password"), (SECRET + "\u00fc").getBytes("Cp1252"));
    assertThatThrownBy(() -> TestDatabase.fresh().open(Map.of("jdbc_password_file", "" + file)))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContainingAll(file.toString(), "save it as UTF-8")
        .satisfies(StartupErrorsTest::showsNoSecret);
  }

  private static void showsNoSecret(Throwable thrown) {
    java.io.StringWriter text = new java.io.StringWriter();
    thrown.printStackTrace(new java.io.PrintWriter(text));
    assertThat(text.toString()).doesNotContain(SECRET);
  }

  @Test
  void aDatabaseThatIsNotThere() throws Exception {
    String url = PostgresServer.shared().url("nowhere");
    assertThatThrownBy(() -> TestDatabase.fresh().open(Map.of("jdbc_url", url)))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("\"nowhere\" does not exist");
  }

  @Test
  void aServerThatIsNotThere() throws Exception {
    int port = FreePorts.next();
    String url = "jdbc:postgresql://127.0.0.1:" + port + "/db";
    StorageSettings settings = TestDatabase.fresh().settings(Map.of("jdbc_url", url));
    assertThatThrownBy(() -> new JdbcStorageProvider().open(settings, Duration.ofSeconds(1)))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("127.0.0.1:" + port + "/db");
  }

  @Test
  void aUserWithoutTheRightToCreateTables() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    String user = "poor_" + database.name();
    database.sql("create role " + user + " login password '" + PostgresServer.PASSWORD + "'");
    Map<String, String> poor = Map.of("jdbc_user", user);
    assertThatThrownBy(() -> database.open(poor))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("GRANT CREATE, USAGE ON SCHEMA \"public\" TO \"" + user + "\"");

    database.open().close();
    assertThatThrownBy(() -> database.open(poor))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("GRANT SELECT, INSERT, UPDATE, DELETE")
        .hasMessageEndingWith(" TO \"" + user + "\"");

    database.sql("grant select, insert, update, delete on all tables in schema public to " + user);
    try (Storage storage = database.open(poor)) {
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "1"), TestDatabase.TIMEOUT);
      assertThat(TestDatabase.records(storage)).containsEntry("a", "1");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"nowhere", "Folded,second", "%22$user%22,%22Odd,%20%22%22one%22"})
  void missingSchemaIsCreatedByTheSuggestedStatement(String path) throws Exception {
    TestDatabase database = TestDatabase.fresh();
    String url = PostgresServer.url(database.server().address(), database.name());
    Map<String, String> missing = Map.of("jdbc_url", url + "?currentSchema=" + path);
    Throwable refusal = catchThrowable(() -> database.open(missing));
    assertThat(refusal)
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("does not exist");
    database.sql(refusal.getMessage().replaceFirst(".*run: ", ""));
    database.open(missing).close();
  }

  @Test
  void aTableOfThatNameWithOtherColumns() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    database.sql("create table registrar_head (name text, epoch integer)");
    assertThatThrownBy(database::open)
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("registrar_head")
        .hasMessageContaining("epoch integer")
        .hasMessageContaining("currentSchema=");
    assertThat(database.sql("select count(*) from pg_tables where tablename like 'registrar%'"))
        .as("nothing else was made")
        .containsExactly("1");
  }

  @Test
  void tablesOfANewerProgram() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    database.open().close();
    database.sql("update registrar_schema set version = 2 where part = 'tables'");
    assertThatThrownBy(database::open)
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("version 2")
        .hasMessageContaining("version 1");
  }

  @Test
  void newerViewsAreLeftAlone() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    database.open().close();
    database.sql("update registrar_schema set version = 7 where part = 'views'");
    database.open().close();
    assertThat(database.sql("select version from registrar_schema where part = 'views'"))
        .containsExactly("7");
  }

  @Test
  void concurrentOpensOfANewDatabaseAllSucceed() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    List<CompletableFuture<Storage>> openings = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      openings.add(
          CompletableFuture.supplyAsync(
              () -> {
                try {
                  return database.open();
                } catch (io.registrar.spi.StorageException e) {
                  throw new AssertionError(e);
                }
              },
              task -> new Thread(task).start()));
    }
    for (CompletableFuture<Storage> opening : openings) {
      opening.get().close();
    }
    assertThat(database.sql("select part, version from registrar_schema order by part"))
        .containsExactly("tables|1", "views|2");
  }

  @Test
  void anEncodingThatCannotHoldEveryKey() throws Exception {
    TestDatabase fresh = TestDatabase.fresh();
    fresh.sql("create database latin_" + fresh.name() + " encoding 'LATIN1' template template0");
    assertThatThrownBy(() -> new TestDatabase(fresh.server(), "latin_" + fresh.name()).open())
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("LATIN1");
  }

  @Test
  void defaultsOfTheDatabaseDoNotMatter() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    for (String setting :
        List.of(
            "synchronous_commit = off",
            "default_transaction_isolation = 'serializable'",
            "statement_timeout = 500",
            "bytea_output = 'escape'",
            "lock_timeout = 500")) {
      new TestDatabase(database.server(), "postgres")
          .sql("alter database " + database.name() + " set " + setting);
    }
    try (Storage storage = database.open()) {
      StorageSession session = TestDatabase.lead(storage);
      // A commit that would not wait for the disk violates this constraint.
      database.sql(
          "begin read write; set local statement_timeout = 0; set local lock_timeout = 0;"
              + " alter table registrar_record"
              + " add check (current_setting('synchronous_commit') <> 'off') not valid; commit");
      session.commit(TestDatabase.put("a", "1"), TestDatabase.TIMEOUT);
      assertThat(TestDatabase.records(storage)).containsEntry("a", "1");
    }
  }

  @Test
  void aDatabaseThatIsSetReadOnlyIsReadButNotWritten() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    TestDatabase outside = new TestDatabase(database.server(), "postgres");
    String alter = "alter database " + database.name();
    try (Storage storage = database.open()) {
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "1"), TestDatabase.TIMEOUT);
      storage.election().campaign(new Candidate("a", "a"), TestDatabase.TIMEOUT).orElseThrow();
      outside.sql(alter + " set default_transaction_read_only = on");

      try (Storage standby = database.open()) { // it only polls a lease that another renews
        assertThatThrownBy(
                () -> standby.election().campaign(new Candidate("b", "b"), Duration.ofSeconds(3)))
            .isInstanceOf(UnavailableException.class)
            .hasMessageContainingAll("could take over", "read-only");
      }
    }

    try (Storage storage = database.open()) {
      assertThat(TestDatabase.records(storage)).containsEntry("a", "1");
      assertThatThrownBy(() -> storage.acquire("m", Floor.NONE, Duration.ofSeconds(1)))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("read-only");

      outside.sql(alter + " reset all");
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "2"), TestDatabase.TIMEOUT);
    }
  }

  @Test
  void aServerThatDoesNotSync() throws Exception {
    try (PostgresServer server = PostgresServer.startNew("fsync = off")) {
      assertThatThrownBy(() -> TestDatabase.on(server).open())
          .isInstanceOf(IncompatibleException.class)
          .hasMessageContaining("fsync is off");
    }
  }

  @Test
  void anotherSystemThanTheOneThatWasWritten() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    database.open().close();
    String here = database.sql("select system_id from registrar_head").get(0);
    database.sql("update registrar_head set system_id = 4711");
    assertThatThrownBy(database::open)
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("4711")
        .hasMessageContaining("--jdbc_accept_system=" + here);
    try (Storage moved = database.open(Map.of("jdbc_accept_system", here))) {
      TestDatabase.lead(moved);
    }
    database.open().close();
  }

  @Test
  void aHeadBehindWhatTheSessionHadAcknowledged() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (Storage storage = database.open()) {
      StorageSession session = TestDatabase.lead(storage);
      session.commit(TestDatabase.put("a", "1"), TestDatabase.TIMEOUT);
      session.commit(TestDatabase.put("a", "2"), TestDatabase.TIMEOUT);
      database.sql("update registrar_head set version = 1");
      assertThatThrownBy(() -> session.commit(TestDatabase.put("a", "3"), TestDatabase.TIMEOUT))
          .isInstanceOf(DamagedException.class)
          .hasMessageContaining("version 1")
          .hasMessageContaining("version 2");
      assertThatThrownBy(() -> TestDatabase.records(storage)).isInstanceOf(DamagedException.class);
    }
    try (Storage storage = database.open()) {
      assertThat(TestDatabase.records(storage)).as("nothing was written").containsEntry("a", "2");
    }
  }

  @Test
  void aHeadBehindWhatThisProcessHadSeen() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    for (String setBack : List.of("version = 1", "epoch = 0")) {
      try (Storage reading = database.open();
          Storage leading = database.open()) {
        for (Storage storage : List.of(reading, leading)) {
          StorageSession session = TestDatabase.lead(storage);
          session.commit(TestDatabase.put("a", "1"), TestDatabase.TIMEOUT);
          session.commit(TestDatabase.put("a", "2"), TestDatabase.TIMEOUT);
          session.close();
        }
        database.sql("update registrar_head set " + setBack);
        assertThatThrownBy(() -> reading.read(TestDatabase.TIMEOUT))
            .isInstanceOf(DamagedException.class)
            .hasMessageContaining("was set back");
        assertThatThrownBy(() -> TestDatabase.lead(leading))
            .isInstanceOf(DamagedException.class)
            .message()
            .containsSubsequence("was set back", "leads to the primary", "restore the later");
      }
    }
  }

  @Test
  void aHeadThatHasVanished() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (Storage storage = database.open()) {
      database.sql("delete from registrar_head");
      assertThatThrownBy(() -> TestDatabase.lead(storage))
          .isInstanceOf(DamagedException.class)
          .hasMessageContaining("registrar_head");
    }
  }

  @Test
  void recordsWithoutAHeadAreNoEmptyRegistry() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (Storage storage = database.open();
        StorageSession session = TestDatabase.lead(storage)) {
      session.commit(TestDatabase.put("a", "1"), TestDatabase.TIMEOUT);
    }
    database.sql("delete from registrar_head");

    assertThatThrownBy(database::open)
        .isInstanceOf(DamagedException.class)
        .hasMessageContaining("refusing to create a registry over them");
    assertThat(database.sql("select id from registrar_record")).hasSize(1);
  }
}
