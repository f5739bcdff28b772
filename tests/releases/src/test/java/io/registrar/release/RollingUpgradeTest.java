package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.process.Cluster;
import io.registrar.fixture.process.Command;
import io.registrar.fixture.process.Ports;
import io.registrar.fixture.process.Program;
import io.registrar.fixture.sql.MySqlServer;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.zookeeper.Quorum;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three masters, of the last release and of today's, one registry: they are upgraded one by one and
 * rolled back one by one while agents come and go. The lead moves all the while, and nothing is
 * lost.
 *
 * <p>{@code -Dregistrar.built.COMMIT=DIRECTORY} names a checkout that is built already.
 */
@Tag("long")
class RollingUpgradeTest {
  private static final int LOST_LEAD = 4;
  private static final int UNKNOWN_OUTCOME = 5;
  private static final int MASTERS = 3;
  private static final int CHANGES = 7;

  @TempDir private static Path built;
  private static final BuiltRelease TODAY = BuiltRelease.today();

  @TempDir private Path work;
  private final List<Integer> ports = new ArrayList<>();
  private final Cluster<Program> masters = new Cluster<>(Duration.ofMinutes(2));
  private final List<BuiltRelease> versions = new ArrayList<>();

  /** What a master is told of its storage: it depends on its place. */
  private interface StorageFlags {
    List<String> of(int place);
  }

  @Test
  void theReplicatedLog() throws Exception {
    String all = new Ports().members(MASTERS);
    upgrade(
        place ->
            List.of(
                "--registry=replicated_log",
                "--log_replica_id=" + place,
                "--log_members=" + all,
                "--log_election_timeout=4secs"));
  }

  @Test
  void postgreSql() throws Exception {
    PostgresServer server = PostgresServer.shared();
    String database = server.createDatabase();
    upgrade(
        place ->
            List.of(
                "--registry=jdbc",
                "--jdbc_url=" + server.url(database),
                "--jdbc_user=" + PostgresServer.USER,
                "--jdbc_password_file=" + server.passwordFile()));
  }

  @Test
  void mariaDb() throws Exception {
    MySqlServer server = MySqlServer.shared(MySqlServer.Flavour.MARIADB);
    List<String> flags = new ArrayList<>(List.of("--registry=jdbc"));
    server
        .options(server.url(server.createDatabase()))
        .forEach((option, value) -> flags.add("--" + option + "=" + value));
    upgrade(place -> flags);
  }

  @Test
  void zooKeeper() throws Exception {
    try (Quorum ensemble = Quorum.start(40)) {
      upgrade(
          place ->
              List.of("--registry=zookeeper", "--zk=zk://" + ensemble.addresses() + "/upgrade"));
    }
  }

  private void upgrade(StorageFlags storage) throws Exception {
    BuiltRelease earlier = BuiltRelease.last(built);
    for (int place = 1; place <= MASTERS; place++) {
      ports.add(FreePorts.next());
      versions.add(earlier);
      start(place, storage);
    }
    ExecutorService agents = Executors.newFixedThreadPool(2);
    AtomicBoolean listening = new AtomicBoolean(true);
    try {
      AgentMirror mirror = new AgentMirror(ports);
      Future<Void> listener = agents.submit(() -> mirror.followWhile(listening::get));
      AtomicBoolean enough = new AtomicBoolean();
      Future<Integer> worst = agents.submit(() -> comeAndGoUntil(enough));
      awaitLeader();
      for (int change = 0; change < CHANGES; change++) {
        // Whoever leads goes first, so that the lead moves between the versions.
        int place = change % 2 == 0 ? leader() : other(leader());
        masters.member(place).shutDown();
        versions.set(place - 1, versions.get(place - 1) == earlier ? TODAY : earlier);
        start(place, storage);
        awaitLeader();
      }
      enough.set(true);
      assertThat(worst.get()).isZero();
      assertThat(fleet("--check")).isZero();
      Deadline.after(Duration.ofMinutes(1))
          .await("the listener has every agent", () -> mirror.agents().equals(agentsNow()));
      assertThat(mirror.agents()).isNotEmpty();
      assertThat(listener).isNotDone();
      awaitLeader(); // finds a crash since the last change
    } finally {
      listening.set(false);
      agents.shutdownNow();
      masters.close();
    }
  }

  /** What a listener gets that starts afresh. */
  private Map<String, String> agentsNow() {
    AgentMirror fresh = new AgentMirror(ports);
    Deadline deadline = Deadline.after(Duration.ofMinutes(1));
    try {
      fresh.followWhile(() -> fresh.updates() == 0 && !deadline.hasPassed());
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    return fresh.agents();
  }

  private void start(int place, StorageFlags storage) {
    List<String> flags = new ArrayList<>(storage.of(place));
    flags.add("--port=" + ports.get(place - 1));
    flags.add("--work_dir=" + work.resolve("master" + place));
    List<String> command =
        versions
            .get(place - 1)
            .command("reference-master", "io.registrar.example.master.Main", flags);
    masters.start(place, () -> new Program("master" + place, Command.of(command)));
  }

  /** The place of the master that leads; 0 if none does. */
  private int leader() {
    for (int place = 1; place <= MASTERS; place++) {
      if (isReady(ports.get(place - 1))) {
        return place;
      }
    }
    return 0;
  }

  private static int other(int place) {
    return place % MASTERS + 1;
  }

  /** Until one leads, and the others are there to take over. */
  private void awaitLeader() {
    masters.members().forEach(master -> master.await(" at http://"));
    masters.await(
        "a master leads",
        () -> {
          for (Program ended : masters.restartEnded()) {
            // Only these can come of a busy machine.
            assertThat(ended.awaitExit())
                .as("the status of %s", ended)
                .isIn(LOST_LEAD, UNKNOWN_OUTCOME);
          }
          return leader() != 0;
        });
  }

  private static boolean isReady(int port) {
    try {
      HttpURLConnection connection =
          (HttpURLConnection)
              URI.create("http://127.0.0.1:" + port + "/health/ready").toURL().openConnection();
      connection.setReadTimeout(5_000);
      return connection.getResponseCode() == 200;
    } catch (IOException e) {
      return false; // it starts, or ends
    }
  }

  /** Runs the fleet again and again; the first status that is not 0. */
  private int comeAndGoUntil(AtomicBoolean enough) throws Exception {
    int status = 0;
    while (status == 0 && !enough.get()) {
      status = fleet("--agents=200", "--churn=300");
    }
    return status;
  }

  private int fleet(String... more) throws Exception {
    String all =
        ports.stream().map(port -> "http://127.0.0.1:" + port).collect(Collectors.joining(","));
    List<String> flags =
        new ArrayList<>(List.of("--master=" + all, "--file=" + work.resolve("fleet.log")));
    flags.addAll(List.of(more));
    List<String> command = TODAY.command("agent-fleet", "io.registrar.server.fleet.Main", flags);
    try (Program fleet =
        new Program("fleet", Command.of(command).patience(Duration.ofMinutes(10)))) {
      int status = fleet.awaitExit();
      if (status != 0) {
        System.err.println(fleet.text());
      }
      return status;
    }
  }
}
