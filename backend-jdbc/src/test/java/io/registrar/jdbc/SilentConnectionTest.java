package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connections from which nothing comes any more, while the server answers new ones. */
@Tag("slow")
class SilentConnectionTest {
  /** The connection that polls the lease; a candidate's others come and go. */
  private static final String WAITING =
      """
      select pid from pg_stat_activity
      where application_name = 'waiting' and query like '%select term, holder%'
      """;

  /** For so long that the pool looks whether it is alive before it lends it. */
  private static final String IDLE =
      """
      select pid from pg_stat_activity
      where datname = current_database() and application_name like 'registrar%'
        and state = 'idle' and state_change < clock_timestamp() - interval '1 s'
      """;

  @Test
  void candidateDetectsALostQueryBeforeItsCampaignEnds() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    String url = database.url() + "?ApplicationName=waiting";
    try (Storage one = database.open();
        Storage two = database.open(Map.of("jdbc_lease", "5secs", "jdbc_url", url))) {
      Leadership first = one.election().campaign(candidate("a"), TestDatabase.TIMEOUT).get();
      CompletableFuture<String> campaign = CompletableFuture.supplyAsync(() -> campaign(two));
      Deadline.after(TestDatabase.TIMEOUT).await("b asks", () -> finds(database, WAITING));
      try (StoppedBackends stopped = StoppedBackends.of(database, WAITING)) {
        assertThat(stopped.processes()).isNotEmpty();
        first.resign();
        assertThat(campaign.get(60, TimeUnit.SECONDS)).isEqualTo("UnavailableException");
      }
      assertThat(two.election().campaign(candidate("b"), TestDatabase.TIMEOUT)).isPresent();
    }
  }

  private static String campaign(Storage storage) {
    try {
      return "won: " + storage.election().campaign(candidate("b"), Duration.ofMinutes(10));
    } catch (StorageException e) {
      return e.getClass().getSimpleName();
    }
  }

  private static Candidate candidate(String id) {
    return new Candidate(id, "http://" + id + ":5050");
  }

  @Test
  void aCommitIsDoneOnAnotherConnectionAndOnlyThere() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (Storage storage = database.open()) {
      StorageSession session = TestDatabase.lead(storage);
      session.commit(TestDatabase.put("a", "1"), TestDatabase.TIMEOUT);
      try (StoppedBackends stopped = StoppedBackends.of(database)) {
        assertThat(stopped.processes()).isNotEmpty();
        assertThat(session.commit(TestDatabase.put("a", "2"), Duration.ofSeconds(8))).isEqualTo(2);
        session.commit(TestDatabase.put("a", "3"), TestDatabase.TIMEOUT);
      }
      assertThat(session.commit(TestDatabase.put("b", "1"), TestDatabase.TIMEOUT)).isEqualTo(4);
      assertThat(TestDatabase.records(storage)).isEqualTo(Map.of("a", "3", "b", "1"));
    }
  }

  @Test
  void idleSessionSendsKeepalives() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (TcpProxy network = TcpProxy.to(database.server().address());
        Storage storage =
            database.open(
                Map.of("jdbc_url", PostgresServer.url(network.address(), database.name())))) {
      TestDatabase.lead(storage);
      long passed = network.passed(Direction.TO_CLIENT);
      Deadline.after(TestDatabase.TIMEOUT)
          .await("it was heard of", () -> network.passed(Direction.TO_CLIENT) > passed);
    }
  }

  @Test
  void aReadFindsAnotherConnectionWithinItsTimeout() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (Storage storage = database.open()) {
      assertThat(TestDatabase.records(storage)).isEmpty();
      Deadline.after(TestDatabase.TIMEOUT).await("it is idle", () -> finds(database, IDLE));
      try (StoppedBackends stopped = StoppedBackends.of(database)) {
        assertThat(stopped.processes()).isNotEmpty();
        storage.read(Duration.ofSeconds(4)).close();
      }
    }
  }

  @Test
  void aTakeoverThatFindsTheHeadLockedFreesItByAnotherConnection() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (Storage storage = openWithoutLooksAtConnections(database);
        Connection person = database.server().connect(database.name());
        Statement statement = person.createStatement()) {
      person.setAutoCommit(false);
      statement.execute("update registrar_head set owner = 'me'");
      assertThat(TestDatabase.records(storage)).isEmpty();
      try (StoppedBackends stopped = StoppedBackends.of(database)) {
        assertThat(stopped.processes()).hasSize(1);
        assertThat(TestDatabase.lead(storage).epoch()).isEqualTo(1);
      }
    }
  }

  /** As the pool always does with a connection that was in use half a second ago. */
  private static Storage openWithoutLooksAtConnections(TestDatabase database)
      throws StorageException {
    String window = "com.zaxxer.hikari.aliveBypassWindowMs";
    System.setProperty(window, "600000");
    try {
      return database.open();
    } finally {
      System.clearProperty(window);
    }
  }

  private static boolean finds(TestDatabase database, String sql) {
    try {
      return !database.sql(sql).isEmpty();
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }
}
