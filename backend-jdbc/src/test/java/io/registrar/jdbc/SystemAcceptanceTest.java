package io.registrar.jdbc;

import static io.registrar.jdbc.TestDatabase.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Principal;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.internal.base.backend.ReplaceableServer;
import io.registrar.jdbc.internal.connection.JdbcOptions;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.StorageSource;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.AgentInfo;
import io.registrar.spi.DamagedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/**
 * A registry is copied from a promoted server, on timeline 2, to two other systems on timeline 1.
 * Masters follow the one that is accepted, and no other.
 */
@Tag("slow")
class SystemAcceptanceTest {
  private static final Duration SOON = Duration.ofSeconds(1);
  private static final String NAME = "moved";

  @AutoClose private static PostgresServer old;
  @AutoClose private static PostgresServer next;
  @AutoClose private static PostgresServer other;
  private static final Map<PostgresServer, Long> SYSTEM = new HashMap<>();

  @BeforeAll
  static void start() throws Exception {
    old = PostgresServer.startNew();
    old.stop();
    old.standby().resume();
    old.promote();
    next = PostgresServer.startNew();
    other = PostgresServer.startNew();
    for (PostgresServer server : List.of(old, next, other)) {
      new TestDatabase(server, "postgres").sql("create database " + NAME);
      String system = at(server).sql("select system_identifier from pg_control_system()").get(0);
      SYSTEM.put(server, Long.valueOf(system));
    }
  }

  @BeforeEach
  void copyTheRegistry() throws Exception {
    for (PostgresServer server : List.of(old, next, other)) {
      server.resume();
      at(server).sql("drop schema public cascade; create schema public");
      at(server).open().close();
    }
    try (Storage storage = open(old)) {
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "before"), TIMEOUT);
    }
    copy(old, next);
    copy(old, other);
  }

  @Test
  void aRunningMasterWaitsThenFollowsAndNeverReturns() throws Exception {
    try (Storage master = open(old, other, next)) {
      assertThat(master.gauges()).containsEntry("timeline", 2L);
      old.stop();
      assertWaits(master, "registrar accept-system " + SYSTEM.get(old));
      assertThat(accept(old, next, old, other, next)).isTrue();
      assertThat(accept(old, next, old, other, next)).isFalse();
      old.resume();
      TestDatabase.lead(master).commit(TestDatabase.put("b", "after"), TIMEOUT);
      assertThat(master.toRemember())
          .isEqualTo(Map.of("system_id", SYSTEM.get(next), "timeline", 1L));
      assertThat(ids(next)).containsExactly("a", "b");
      next.stop();
      assertWaits(master, "last written on the system " + SYSTEM.get(next));
      assertThat(ids(old)).containsExactly("a");

      next.resume();
      copy(next, old);
      next.stop();
      assertWaits(master, "jdbc_accept_system=" + SYSTEM.get(old));
    }
  }

  @Test
  void anOldPrimaryThatAnswersPreventsTheAcceptance() throws Exception {
    assertRefused(() -> accept(old, next, old, next), "answers as the old primary: check the URL");
    assertRefused(
        () -> accept(old, next, next, old), "comes first; only if it is the old primary, stop");
    assertThatThrownBy(() -> open(next))
        .isInstanceOf(IncompatibleException.class)
        .matches(e -> ((StorageException) e).isTurnedAway(), "lets an elector that reopens wait")
        .hasMessageContaining("accept-system " + SYSTEM.get(old) + " " + SYSTEM.get(next));
  }

  @Test
  void aHostThatRefusesTheLoginMayBeTheOldPrimary() throws Exception {
    TestDatabase admin = new TestDatabase(old, "postgres");
    admin.sql("alter database " + NAME + " allow_connections false");
    try {
      assertThatThrownBy(() -> accept(old, next, old, next))
          .isInstanceOf(IncompatibleException.class)
          .message()
          .containsSubsequence("may be the old primary", "check the URL, the login", "stop that");
    } finally {
      admin.sql("alter database " + NAME + " allow_connections true");
    }
  }

  @Test
  void aLeaderOnTheOldPrimaryLeavesItOnceItSeesTheAcceptance() throws Exception {
    try (Storage master = open(old, next)) {
      StorageSession session = TestDatabase.lead(master);
      copy(old, next);
      accept(old, next, next);
      ((JdbcStorage) master).database().hosts().survey(JdbcOptions.readUrl(next.url(NAME)));
      session.commit(TestDatabase.put("b", "after"), TIMEOUT);
      assertThat(ids(old)).containsExactly("a");
      assertThat(ids(next)).containsExactly("a", "b");
    }
  }

  @Test
  void anAcceptedServerThatLacksCommitsIsRefused() throws Exception {
    try (Storage master = open(old, next)) {
      TestDatabase.lead(master).commit(TestDatabase.put("b", "not copied"), TIMEOUT);
      old.stop();
      accept(old, next, old, next);
      assertThatThrownBy(() -> TestDatabase.lead(master)).isInstanceOf(DamagedException.class);
    }
  }

  @Test
  void aMasterThatReopensFollowsOnlyAnAcceptanceFromItsSystem() throws Exception {
    accept(old, next, next);
    copy(next, other);
    accept(next, other, other);
    List<List<PostgresServer>> followed = List.of(List.of(old, next), List.of(next, other));
    for (PostgresServer known : SYSTEM.keySet()) {
      for (PostgresServer found : SYSTEM.keySet()) {
        // Not even a flag that is left from an earlier upgrade changes that.
        try (Storage master = accepting(found, found)) {
          master.recall(
              Map.of(
                  "system_id",
                  SYSTEM.get(known),
                  "timeline",
                  known == old ? 2L : 1L,
                  ReplaceableServer.STILL_RUNNING,
                  1L));
          if (known == found || followed.contains(List.of(known, found))) {
            assertThat(TestDatabase.records(master)).containsEntry("a", "before");
          } else {
            assertWaits(master, "last written on the system " + SYSTEM.get(known));
          }
        }
      }
    }
  }

  @Test
  void anElectorThatReopensWaitsForTheAcceptanceAndNeverReturns(@TempDir Path work)
      throws Exception {
    for (PostgresServer server : List.of(old, next, other)) {
      at(server).sql("truncate registrar_head, registrar_record, registrar_epoch");
    }
    AtomicReference<PostgresServer> reached = new AtomicReference<>(old);
    AtomicReference<Storage> opened = new AtomicReference<>();
    StorageSource source =
        () -> {
          opened.set(at(reached.get()).open(Map.of("jdbc_lease", "3secs")));
          return opened.get();
        };
    try (LeaderElector elector =
        LeaderElector.on("jdbc", work, source)
            .options(it -> it.fetchTimeout(SOON.multipliedBy(5)))
            .start()) {
      admit(elector, "before");
      copy(old, next);
      copy(old, other);
      at(other).sql("update registrar_head set timeline = 1, system_id = " + SYSTEM.get(other));
      // The head of the other names its own system, so only the elector's memory can refuse it.
      for (PostgresServer unaccepted : List.of(other, next)) {
        reached.set(unaccepted);
        opened.get().close();
        awaitAdvice(
            elector,
            unaccepted == other
                ? "restart all masters, since"
                : "accept-system " + SYSTEM.get(old) + " " + SYSTEM.get(next));
      }
      accept(old, next, next);
      admit(elector, "after");
      reached.set(old);
      opened.get().close();
      awaitAdvice(elector, "restart all masters, since");
    }
    assertThat(ids(next)).contains("before", "after");
    assertThat(ids(old)).doesNotContain("after");
    assertThat(ids(other)).doesNotContain("after");
  }

  @Test
  void theWitnessOfAnElectorThatReopensRefusesAnAcceptedServerThatLacksCommits(@TempDir Path work)
      throws Exception {
    at(old).sql("truncate registrar_head, registrar_record, registrar_epoch");
    AtomicReference<PostgresServer> reached = new AtomicReference<>(old);
    AtomicReference<Storage> opened = new AtomicReference<>();
    StorageSource source =
        () -> {
          opened.set(at(reached.get()).open(Map.of("jdbc_lease", "3secs")));
          return opened.get();
        };
    try (LeaderElector elector = LeaderElector.on("jdbc", work, source).start()) {
      admit(elector, "copied");
      copy(old, next);
      admit(elector, "not-copied");
      accept(old, next, next);
      reached.set(next);
      opened.get().close();
      assertThat(elector.ended().get(1, TimeUnit.MINUTES).explanation()).contains("accept-loss");
    }
  }

  private static void admit(LeaderElector elector, String id) throws Exception {
    AgentInfo info = new AgentInfo(id, 5051, Map.of(), Map.of());
    elector.awaitLead(TIMEOUT).applyAndWait(new AdmitAgent(id, info), Principal.MASTER).result();
  }

  private static void awaitAdvice(LeaderElector elector, String command) {
    Deadline.after(TIMEOUT.multipliedBy(2))
        .await("it names " + command, () -> elector.health().explanation().contains(command));
    assertThat(elector.health().isInOrder()).isFalse();
    assertThat(elector.ended()).isNotDone();
  }

  @Test
  void aMasterThatStartsIsNotBoundToTheSystemInItsWitness() throws Exception {
    try (Storage first = accepting(next, next)) {
      TestDatabase.lead(first);
    }
    try (Storage second = open(next)) {
      second.recall(Map.of("system_id", SYSTEM.get(old), "timeline", 2L));
      assertThat(TestDatabase.records(second)).containsEntry("a", "before");
    }
  }

  @Test
  void noSecondSuccessorAndNoWayBackIsAccepted() throws Exception {
    assertRefused(
        () -> accept(other, next, next), "was last written on the system " + SYSTEM.get(old));
    assertRefused(() -> accept(next, next, next), "are the same");
    assertRefused(() -> accept(other, next, old), "is the system " + SYSTEM.get(old));
    accept(old, next, next);
    assertRefused(() -> accept(old, other, next, other), "was accepted in place of");
    assertRefused(
        () -> accept(next, old, old), "was last written on the system " + SYSTEM.get(old));
    copy(next, old);
    assertRefused(() -> accept(next, old, old), "never return");
  }

  @Test
  void aRegistryThatWasCopiedBackCanLeaveItsSystemAgain() throws Exception {
    accept(old, next, next);
    PostgresServer last = next;
    for (PostgresServer target : List.of(other, next)) {
      old.resume();
      copy(last, old);
      target.stop();
      try (Storage master = accepting(old, old, target)) {
        TestDatabase.lead(master);
        target.resume();
        copy(old, target);
        old.stop();
        assertThat(accept(old, target, target)).isTrue();
        assertThat(accept(old, target, target)).isFalse();
        TestDatabase.lead(master).commit(TestDatabase.put("b", "after"), TIMEOUT);
        assertThat(master.toRemember()).containsEntry("system_id", SYSTEM.get(target));
      }
      last = target;
    }
  }

  private static void assertWaits(Storage master, String reason) {
    assertThatThrownBy(() -> TestDatabase.lead(master))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining(reason);
    assertThatThrownBy(() -> master.read(SOON)).isInstanceOf(UnavailableException.class);
  }

  private static void assertRefused(ThrowingCallable call, String reason) {
    assertThatThrownBy(call).isInstanceOf(IncompatibleException.class).hasMessageContaining(reason);
  }

  private static boolean accept(PostgresServer from, PostgresServer to, PostgresServer... listed)
      throws Exception {
    try (Storage storage = accepting(to, listed)) {
      return ((ReplaceableServer) storage).acceptSystem(SYSTEM.get(from), SYSTEM.get(to), TIMEOUT);
    }
  }

  private static Storage accepting(PostgresServer accepted, PostgresServer... listed)
      throws Exception {
    return at(old)
        .open(
            Map.of("jdbc_url", url(listed), "jdbc_accept_system", SYSTEM.get(accepted).toString()));
  }

  private static Storage open(PostgresServer... listed) throws Exception {
    return at(old).open(Map.of("jdbc_url", url(listed)));
  }

  private static String url(PostgresServer... listed) {
    return Stream.of(listed)
        .map(server -> "127.0.0.1:" + server.address().getPort())
        .collect(
            Collectors.joining(
                ",", "jdbc:postgresql://", "/" + NAME + "?targetServerType=primary"));
  }

  private static List<String> ids(PostgresServer server) throws Exception {
    return at(server).sql("select id from registrar_record order by id");
  }

  private static TestDatabase at(PostgresServer server) {
    return new TestDatabase(server, NAME);
  }

  /** Does to the tables what a dump and its restore do. */
  private static void copy(PostgresServer from, PostgresServer to) throws Exception {
    try (Connection source = from.connect(NAME);
        Connection target = to.connect(NAME)) {
      for (String table : List.of("schema", "head", "record", "epoch", "lease")) {
        StringWriter rows = new StringWriter();
        source
            .unwrap(PGConnection.class)
            .getCopyAPI()
            .copyOut("copy registrar_" + table + " to stdout", rows);
        at(to).sql("delete from registrar_" + table);
        target
            .unwrap(PGConnection.class)
            .getCopyAPI()
            .copyIn("copy registrar_" + table + " from stdin", new StringReader(rows.toString()));
      }
    }
  }
}
