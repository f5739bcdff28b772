package io.registrar.jdbc;

import static io.registrar.jdbc.TestDatabase.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.sql.Pgpool;
import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.connection.HeadTable;
import io.registrar.jdbc.internal.election.LeaseTable;
import io.registrar.spi.Candidate;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Leadership;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No answer of a replica or of a cache counts as current, as a rollback or as damage. */
@Tag("slow")
class PgpoolTest {
  private static final List<String> SETTINGS =
      List.of(
          "allow_sql_comments = on",
          "write_function_list = 'nextval,setval'",
          "statement_level_load_balance = on",
          "memory_cache_enabled = on",
          "check_unlogged_table = off",
          "disable_load_balance_on_write = off");

  private static LaggingReplica servers;

  @TempDir Path home;

  @BeforeAll
  static void start() throws Exception {
    servers = LaggingReplica.start();
  }

  @AfterAll
  static void stop() throws Exception {
    servers.close();
  }

  static List<List<String>> someSettings() {
    return List.of(List.of(), SETTINGS.subList(0, 2), SETTINGS);
  }

  static List<List<String>> allSettings() {
    return IntStream.range(0, 1 << SETTINGS.size())
        .mapToObj(
            bits ->
                SETTINGS.stream().filter(it -> (bits >> SETTINGS.indexOf(it)) % 2 == 1).toList())
        .toList();
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("allSettings")
  void noCombinationOfSettingsMatters(List<String> settings) throws Exception {
    mastersReadOnlyThePrimary(settings);
  }

  @ParameterizedTest
  @MethodSource("someSettings")
  void mastersReadOnlyThePrimary(List<String> settings) throws Exception {
    TestDatabase database = TestDatabase.on(servers.primary());
    servers.catchUp();
    try (Pgpool pgpool = new Pgpool(home, servers.primary(), servers.replica(), settings);
        JdbcStorage one = open(database, pgpool);
        JdbcStorage two = open(database, pgpool);
        JdbcStorage direct = (JdbcStorage) database.open()) {
      assertThat(readsAReplica(pgpool)).as("a plain query goes to the replica").isTrue();
      // Pgpool's cache cannot know what the direct master writes.
      int term = 0;
      for (JdbcStorage leader : List.of(one, direct, two, direct)) {
        lead(leader, leader == one ? two : one, "term " + ++term);
      }
    }
    assertThat(servers.replica().log().lines())
        .filteredOn(line -> line.startsWith(database.name() + " registrar"))
        .isNotEmpty() // settings go to both servers
        .noneMatch(line -> line.matches(".*(select|explain|with|ERROR).*"));
  }

  private static void lead(JdbcStorage leader, JdbcStorage standby, String term) throws Exception {
    Candidate candidate = new Candidate(term, "http://a:5050");
    Leadership lease = leader.election().campaign(candidate, TIMEOUT).orElseThrow();
    assertThat(standby.election().leader(TIMEOUT)).contains(candidate);
    try (StorageSession session = TestDatabase.lead(leader)) {
      long version = session.commit(TestDatabase.put("a", term), TIMEOUT);
      assertThat(standby.readHead(TIMEOUT).version()).isEqualTo(version);
      assertThat(TestDatabase.records(standby)).isEqualTo(Map.of("a", term));
      try (Snapshot before = standby.read(TIMEOUT);
          ChangeFeed feed = standby.mergedChanges(version)) {
        session.commit(TestDatabase.put("a", "later"), TIMEOUT);
        assertThat(feed.next(TIMEOUT)).isInstanceOf(ChangeEvent.Committed.class);
        assertThat(TestDatabase.records(standby)).isEqualTo(Map.of("a", "later"));
        assertThat(before.next().orElseThrow().value())
            .asString(StandardCharsets.UTF_8)
            .isEqualTo(term);
      }
      session.confirm(TIMEOUT);
    }
    lease.resign();
  }

  @Test
  void endingABlockerIsNoFailoverWithTheManualsSetting() throws Exception {
    TestDatabase database = TestDatabase.on(servers.primary());
    servers.catchUp();
    List<String> settings = List.of("failover_on_backend_shutdown = off");
    try (Pgpool pgpool = new Pgpool(home, servers.primary(), servers.replica(), settings);
        Storage storage = open(database, pgpool);
        Connection person = pgpool.connect(database.name());
        Statement statement = person.createStatement()) {
      person.setAutoCommit(false);
      statement.execute("update registrar_head set owner = 'me'");
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "1"), TIMEOUT);
      assertThatThrownBy(person::commit).isInstanceOf(SQLException.class);
      try (Storage later = open(database, pgpool)) {
        assertThat(TestDatabase.records(later)).isEqualTo(Map.of("a", "1"));
      }
    }
  }

  /** As behind a proxy that ignores the hint. A missing row would otherwise pass for damage. */
  @ParameterizedTest
  @ValueSource(strings = {"registry", "not-replicated-yet"})
  void aReadThatReachesAReplicaFailsAndNamesTheSetting(String name) throws Exception {
    TestDatabase database = TestDatabase.on(servers.primary());
    try (JdbcStorage storage = (JdbcStorage) database.open()) {
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "1"), TIMEOUT);
      servers.catchUp();
      Dialect dialect = storage.database().dialect();
      RegistryName registry = new RegistryName(name);
      HeadTable heads = new HeadTable(dialect, registry);
      List<BoundedConnection.Call<Handle, ?, RuntimeException>> reads =
          List.of(
              heads::read,
              handle -> heads.versionAtNextEpoch(handle, 0),
              new LeaseTable(dialect, registry, TIMEOUT)::read,
              handle -> dialect.records(registry).page(handle.getConnection(), "", "", 10));
      for (var read : reads) {
        Deadline deadline = Deadline.after(TIMEOUT);
        Connection replica = servers.replica().connect(database.name());
        try (var connection =
            new BoundedConnection(replica, dialect, storage.database().watchdog())) {
          assertThatThrownBy(() -> connection.query(deadline, read))
              .isInstanceOfSatisfying(
                  SQLException.class,
                  e ->
                      assertThat(SqlFailures.of("read", dialect.address(), deadline, e))
                          .isInstanceOf(UnavailableException.class)
                          .hasMessageContainingAll("Pgpool", "'registrar.*:primary'"));
          assertThat(connection.isClosed()).as("the session is not used again").isTrue();
        }
      }
    }
  }

  private static JdbcStorage open(TestDatabase database, Pgpool pgpool) throws Exception {
    return (JdbcStorage) database.open(Map.of("jdbc_url", pgpool.url(database.name())));
  }

  private static boolean readsAReplica(Pgpool pgpool) throws SQLException {
    try (Connection connection = pgpool.connect("postgres");
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("select current_setting('transaction_read_only')")) {
      return row.next() && row.getBoolean(1);
    }
  }
}
