package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.RegistryState;
import io.registrar.fixture.sql.MySqlServer;
import io.registrar.fixture.sql.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three masters that keep the registry in a log among themselves move to another storage together,
 * as an operator would have them do it, under a fleet. One of them is switched off meanwhile.
 */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClusterMigrationTest {
  private static final int MOVED = 8;
  private static final int AGENTS = 100;
  private static final int WORK = 200;

  private final PostgresServer server = PostgresServer.shared();
  @TempDir private Path directory;

  @Test
  void theyAllFollowAndNothingIsLost() throws Exception {
    String url = server.url(server.createDatabase());
    MigrationEndpoint target =
        new MigrationEndpoint(
            "jdbc",
            "registry",
            Map.of(
                "jdbc_url",
                url,
                "jdbc_user",
                PostgresServer.USER,
                "jdbc_password_file",
                server.passwordFile().toString()),
            Files.createDirectory(directory.resolve("none")));
    try (LogMasters old = new LogMasters(directory);
        MasterCluster next = new MasterCluster(server, url, directory)) {
      old.together(3);
      old.awaitLeader();
      List<ChildMaster> masters = old.members();
      try (FleetProcess fleet =
          FleetProcess.start(old.running(), AGENTS, directory.resolve("fleet.log"))) {
        fleet.awaitAcknowledged(WORK);
        leave(old, target);
        for (ChildMaster master : masters) {
          int id = masters.indexOf(master) + 1;
          next.reserve(id, master.address());
          next.start(id);
        }
        fleet.awaitAcknowledged(WORK);
        assertThat(fleet.check().problems()).isEmpty();
      }
      for (int i = 0; i < masters.size(); i++) {
        next.remove(next.awaitLeaderId()).terminate(); // each machine's turn comes
      }
    }
  }

  /**
   * The leader was killed before its last step; no two masters lead, and a log of three needs two.
   */
  @Test
  void aMoveThatWasCutOffIsFinishedWhileASupervisorStartsTheOthers() throws Exception {
    String database = server.createDatabase();
    MigrationEndpoint target = in(database);
    try (LogMasters old = new LogMasters(directory)) {
      old.together(3);
      leave(old, target);
      try (Connection connection = server.connect(database);
          Statement undo = connection.createStatement()) {
        undo.execute(
            "update registrar_head set header = convert_to("
                + "replace(convert_from(header, 'UTF8'), '\"ACTIVE\"', '\"IMPORTING\"'), 'UTF8')");
      }
      assertThat(target.head().orElseThrow().state()).isEqualTo(RegistryState.IMPORTING);
      int here = old.idOf(old.members().get(0));
      old.remove(here).terminate();
      List<String> flags = new ArrayList<>(List.of("--registry=replicated_log"));
      flags.addAll(List.of(old.flagsOf(here, 3)));
      flags.add("--work_dir=" + old.work(here));
      Path file = Files.write(directory.resolve("flags"), flags);
      CompletableFuture<LogMasters.Result> finish =
          CompletableFuture.supplyAsync(() -> target.migrateTo("--from=" + file));
      while (!finish.isDone()) {
        old.restartEnded();
        LockSupport.parkNanos(10_000_000);
      }
      assertThat(finish.get().status()).as(finish.get().text()).isZero();
      assertThat(target.head().orElseThrow().state()).isEqualTo(RegistryState.ACTIVE);
    }
  }

  @Test
  void theLeaderContinuesOnTheTargetAndTheStandbysAreToldTheFlags() throws Exception {
    Map<String, String> options = in(server.createDatabase()).options();
    try (LogMasters old = new LogMasters(directory)) {
      old.together(3);
      ChildMaster leader = old.awaitLeader();
      MigrationEndpoint target =
          new MigrationEndpoint("jdbc", "registry", options, old.work(old.idOf(leader)));
      try (FleetProcess fleet =
          FleetProcess.start(old.running(), AGENTS, directory.resolve("fleet.log"))) {
        fleet.awaitAcknowledged(WORK);

        LogMasters.Result moved =
            target.migrateTo("--master=" + leader.address(), "--keep_leading");

        assertThat(moved.status()).as(moved.text()).isZero();
        for (ChildMaster member : old.members()) {
          if (member != leader) {
            assertToldTheFlags(member);
          }
        }
        fleet.awaitAcknowledged(WORK);
        assertThat(fleet.check().problems()).isEmpty();
      }
    }
  }

  @Test
  void aRegistryMovesFromPostgresToMariaDbAndBack() throws Exception {
    MySqlServer maria = MySqlServer.shared(MySqlServer.Flavour.MARIADB);
    MigrationEndpoint from = in(server.createDatabase());
    Map<String, String> back = new HashMap<>(from.options());
    back.put("jdbc_url", server.url(server.createDatabase()));
    List<MasterCluster> clusters =
        new ArrayList<>(List.of(new MasterCluster(from.flags(), directory)));
    try {
      ChildMaster leader = clusters.get(0).start(1);
      try (FleetProcess fleet =
          FleetProcess.start(List.of(leader.address()), AGENTS, directory.resolve("fleet.log"))) {
        for (Map<String, String> options :
            List.of(maria.options(maria.url(maria.createDatabase())), back)) {
          fleet.awaitAcknowledged(WORK);
          MigrationEndpoint to = new MigrationEndpoint("jdbc", "registry", options, from.work());
          LogMasters.Result moved = to.migrateTo("--master=" + leader.address());
          assertThat(moved.status()).as(moved.text()).isZero();
          assertThat(leader.awaitExit()).isEqualTo(MOVED);
          assertThat(to.head().orElseThrow().digest())
              .isEqualTo(from.head().orElseThrow().digest());
          from = to;
          clusters.add(0, new MasterCluster(to.flags(), directory));
          clusters.get(0).reserve(1, leader.address());
          leader = clusters.get(0).start(1);
          fleet.awaitAcknowledged(WORK);
          assertThat(fleet.check().problems()).isEmpty();
        }
      }
    } finally {
      clusters.forEach(MasterCluster::close);
    }
  }

  private MigrationEndpoint in(String database) throws IOException {
    return new MigrationEndpoint(
        "jdbc",
        "registry",
        server.options(server.url(database)),
        Files.createDirectory(directory.resolve("none")));
  }

  /** Afterwards all masters have ended, and have said what to start them with. */
  private static void leave(LogMasters old, MigrationEndpoint target) throws Exception {
    ChildMaster leader = old.awaitLeader();
    ChildMaster off =
        old.members().stream().filter(member -> member != leader).findFirst().orElseThrow();
    old.remove(old.idOf(off)).terminate();
    LogMasters.Result moved = target.migrateTo("--master=" + old.awaitLeader().address());
    assertThat(moved.status()).as(moved.text()).isZero();
    assertThat(moved.text()).contains("start the masters with --registry=jdbc");
    for (ChildMaster member : old.members()) {
      // The last one has no majority any more, and could not ask where the registry is.
      assertToldTheFlags(member);
    }
  }

  private static void assertToldTheFlags(ChildMaster member) throws Exception {
    assertThat(member.awaitExit()).as("%s", member).isEqualTo(MOVED);
    assertThat(member.text()).contains("to --registry=jdbc", "start this master with");
  }
}
