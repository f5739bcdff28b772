package io.registrar.example.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.example.fleet.MasterCluster.Member;
import io.registrar.jdbc.MySqlServer;
import io.registrar.jdbc.PostgresServer;
import io.registrar.jdbc.SqlServer;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Leaders that are killed and stopped again and again, under the load of a fleet. */
@Tag("full")
class KillSeriesTest {
  private static final Duration LEASE = Duration.ofSeconds(3);
  private static final String LEASE_FLAG = "--jdbc_lease=3secs";
  private static final int KILLS = 20;
  private static final int AGENTS = 500;

  enum Engine {
    POSTGRES,
    MARIADB,
    MYSQL;

    SqlServer shared() {
      return this == POSTGRES
          ? PostgresServer.shared()
          : MySqlServer.shared(MySqlServer.Flavour.valueOf(name()));
    }
  }

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"POSTGRES,2", "POSTGRES,3", "MARIADB,2", "MYSQL,2"})
  void twentyLeadersAreKilledAndEachTimeAnotherLeads(Engine engine, int masters) throws Exception {
    try (MasterCluster cluster = newCluster(engine, masters);
        FleetProcess fleet = fleet(cluster)) {
      List<Long> waits = new ArrayList<>();
      int unplanned = 0;
      for (int kill = 1; kill <= KILLS; kill++) {
        fleet.awaitAcknowledged(200);
        Member leader = cluster.awaitLeader();
        leader.process().kill();
        long killed = System.nanoTime();
        cluster.awaitLeader(leader);
        waits.add(MasterCluster.millisSince(killed));
        assertThat(fleet.check().problems()).isEmpty();
        unplanned += cluster.restartEnded() - 1;
      }
      fleet.awaitAcknowledged(200);
      Findings last = fleet.check();
      assertThat(last.problems()).isEmpty();
      System.out.printf(
          "%d masters, lease %s, %d acknowledged; ms until another led: %s; %d that ended unasked"
              + " (a machine too busy to renew a lease); %s%n",
          masters, LEASE, fleet.acknowledged(), waits, unplanned, last);
      // The recovery comes on top of the lease; most of it is looking again five times a second.
      assertThat(waits).allMatch(millis -> millis < LEASE.multipliedBy(2).toMillis());
    }
  }

  @ParameterizedTest
  @CsvSource({"POSTGRES,5", "MARIADB,20", "MYSQL,20"})
  void aLeaderThatWasStoppedIsFencedWhenItWakes(Engine engine, int stops) throws Exception {
    try (MasterCluster cluster = newCluster(engine, 2);
        FleetProcess fleet = fleet(cluster)) {
      for (int stop = 1; stop <= stops; stop++) {
        fleet.awaitAcknowledged(200);
        Member leader = cluster.awaitLeader();
        leader.process().stop();
        cluster.awaitLeader(leader);
        fleet.awaitAcknowledged(200);
        leader.process().resume();
        assertThat(leader.process().awaitExit()).isEqualTo(4);
        assertThat(fleet.check().problems()).isEmpty();
        cluster.restartEnded();
      }
    }
  }

  @Test
  void aCommitOfAStoppedLeaderThatArrivesLateHasNoEffect() throws Exception {
    PostgresServer server = PostgresServer.shared();
    String database = server.createDatabase();
    try (TcpProxy network = TcpProxy.to(server.address());
        MasterCluster far =
            new MasterCluster(
                server,
                "jdbc:postgresql://127.0.0.1:" + network.address().getPort() + "/" + database,
                directory.resolve("far"),
                LEASE_FLAG);
        MasterCluster near =
            new MasterCluster(
                server, server.url(database), directory.resolve("near"), LEASE_FLAG)) {
      Member leader = far.start("a");
      far.awaitLeader();
      near.start("b");
      List<java.net.URI> all = new ArrayList<>(far.addresses());
      all.addAll(near.addresses());
      try (FleetProcess fleet = FleetProcess.start(all, AGENTS, directory.resolve("fleet.log"))) {
        fleet.awaitAcknowledged(200);
        // Under load a commit is always on its way: it waits in the network while its sender stops.
        network.hold(Direction.TO_SERVER);
        leader.process().stop();
        near.awaitLeader();
        fleet.awaitAcknowledged(200);
        network.heal();
        fleet.awaitAcknowledged(200);
        assertThat(fleet.check().problems()).isEmpty();
        leader.process().resume();
        assertThat(leader.process().awaitExit()).isEqualTo(4);
        assertThat(fleet.check().problems()).isEmpty();
      }
    }
  }

  private MasterCluster newCluster(Engine engine, int masters) throws Exception {
    MasterCluster cluster = MasterCluster.on(engine.shared(), directory, LEASE_FLAG);
    for (int i = 0; i < masters; i++) {
      cluster.start("m" + i);
    }
    cluster.awaitLeader();
    return cluster;
  }

  private FleetProcess fleet(MasterCluster cluster) throws Exception {
    return FleetProcess.start(cluster.addresses(), AGENTS, directory.resolve("fleet.log"));
  }
}
