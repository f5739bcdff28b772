package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.sql.PostgresServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A PostgreSQL that falls silent, is replaced by its synchronous standby, and wakes again, while
 * all masters are started anew: they know both addresses, and their witnesses.
 */
@Tag("long")
class ReturningPrimaryTest {
  private static final int ROUNDS = 10;
  private static final List<Integer> MASTERS = List.of(1, 2);
  private static final long MINUTE = 60_000;

  @TempDir private Path directory;

  @Test
  void leaderHasEveryRecordWhicheverPrimaryResponds() throws Exception {
    try (PostgresServer first = PostgresServer.startNew();
        PostgresServer second = PostgresServer.startNew()) {
      String database = first.createDatabase();
      first.stop();
      second.stop();
      makePair(first, second);
      try (MasterCluster cluster = cluster(first, second, database)) {
        for (int id : MASTERS) {
          cluster.start(id);
        }
        cluster.awaitLeader();
        try (FleetProcess fleet =
            FleetProcess.start(cluster.addresses(), 20, directory.resolve("fleet.log"))) {
          List<Long> waits = new ArrayList<>();
          for (int round = 0; round < ROUNDS; round++) {
            PostgresServer primary = round % 2 == 0 ? first : second;
            PostgresServer standby = round % 2 == 0 ? second : first;
            fleet.awaitAcknowledged(100);
            primary.suspend();
            standby.promote();
            waits.add(startAnew(cluster, fleet));
            primary.wake();
            waits.add(startAnew(cluster, fleet));
            primary.stopImmediately();
            standby.stop();
            makePair(standby, primary);
            cluster.restartEnded();
            System.out.printf(
                "round %d: %d acknowledged; ms until one led: %s%n",
                round + 1, fleet.acknowledged(), waits);
          }
          assertThat(waits).allMatch(millis -> millis < MINUTE);
        }
      }
    }
  }

  @Test
  void masterThatSawTheNewPrimaryWaitsAndLogsWhy() throws Exception {
    try (PostgresServer old = PostgresServer.startNew();
        PostgresServer promoted = PostgresServer.startNew()) {
      String database = old.createDatabase();
      old.stop();
      promoted.stop();
      makePair(old, promoted);
      try (MasterCluster cluster = cluster(old, promoted, database)) {
        cluster.start(1);
        cluster.awaitLeader();
        old.suspend();
        promoted.promote();
        cluster.restart(1);
        ChildMaster master = cluster.awaitLeader();
        master.kill();
        promoted.stop();
        old.wake();
        ChildMaster waiting = cluster.restart(1);
        cluster.await("it says what it waits for", () -> waiting.said("--jdbc_accept_system="));
        assertThat(waiting.hasLed()).isFalse();
        promoted.resume();
        assertThat(cluster.awaitLeader()).isSameAs(waiting);
      }
    }
  }

  /** Both are stopped before, and run afterwards. */
  private static void makePair(PostgresServer primary, PostgresServer standby) throws Exception {
    standby.follow(primary, primary.address().getPort());
    primary.resume();
    standby.resume();
  }

  private MasterCluster cluster(PostgresServer first, PostgresServer second, String database) {
    return new MasterCluster(
        List.of(
            "--registry=jdbc",
            "--jdbc_url=jdbc:postgresql://127.0.0.1:"
                + first.address().getPort()
                + ",127.0.0.1:"
                + second.address().getPort()
                + "/"
                + database
                + "?targetServerType=primary",
            "--jdbc_user=" + PostgresServer.USER,
            "--jdbc_password_file=" + first.passwordFile()),
        directory);
  }

  /**
   * Kills all masters, and starts them again.
   *
   * @return how long it took until one led, in milliseconds
   */
  private static long startAnew(MasterCluster cluster, FleetProcess fleet) throws Exception {
    List<ChildMaster> members = cluster.members();
    members.forEach(member -> member.kill());
    assertThat(members)
        .noneMatch(
            member -> member.text().matches("(?s).*(damaged|set back|has been rolled back).*"));
    long began = System.nanoTime();
    cluster.restart(1);
    cluster.awaitLeader();
    long waited = Duration.ofNanos(System.nanoTime() - began).toMillis();
    cluster.restart(2);
    fleet.awaitAcknowledged(100);
    assertThat(fleet.check().problems()).isEmpty();
    return waited;
  }
}
