package io.registrar.example.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.jdbc.PostgresServer;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.Deadline;
import io.registrar.zookeeper.Quorum;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three flag servers in processes of their own, whose leader is killed or stopped again and again
 * while flags are set: another leads, and what was acknowledged is there at the end.
 */
@Tag("full")
@Timeout(value = 1500, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FlagFailoverTest {
  private static final int BLOWS = Integer.getInteger("flags.blows", 20);
  private static final int MASTERS = 3;
  private static final int SYNC_LIMIT_TICKS = 40;
  private static final Duration LIFE = Duration.ofMinutes(25);
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir private Path directory;
  private final List<Integer> ports = new ArrayList<>();
  private final List<ChildJvm> servers = new ArrayList<>();
  private String storage;
  private List<String> options;
  private Quorum zooKeeper;
  private FlagWriter writer;

  private void start(String storage) throws Exception {
    this.storage = storage;
    options =
        switch (storage) {
          case "jdbc" -> postgreSql();
          case "zookeeper" -> zooKeeper();
          default -> log();
        };
    for (int place = 0; place < MASTERS; place++) {
      ports.add(freePort());
      servers.add(launch(place));
    }
    writer = FlagWriter.start(ports);
    awaitAcknowledged(-1, 0);
  }

  @AfterEach
  void stop() throws IOException {
    if (writer != null) {
      writer.close();
    }
    servers.forEach(ChildJvm::close);
    if (zooKeeper != null) {
      zooKeeper.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicated_log", "jdbc", "zookeeper"})
  void afterEachKillAnotherLeadsAndNothingIsLost(String storage) throws Exception {
    start(storage);
    for (int fault = 0; fault < BLOWS; fault++) {
      int leader = writer.leader();
      long before = writer.acknowledged();
      servers.get(leader).kill();
      awaitAcknowledged(leader, before);
      servers.get(leader).close();
      servers.set(leader, launch(leader));
      awaitAcknowledged(-1, writer.acknowledged() + 10);
    }
    checkAll();
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicated_log", "jdbc", "zookeeper"})
  void pausedLeaderStopsWritingAndBecomesAStandby(String storage) throws Exception {
    start(storage);
    for (int fault = 0; fault < BLOWS; fault++) {
      int leader = writer.leader();
      long before = writer.acknowledged();
      servers.get(leader).stop();
      awaitAcknowledged(leader, before);
      servers.get(leader).resume();
      awaitAcknowledged(-1, writer.acknowledged() + 10);
    }
    checkAll();
    assertThat(servers).as("none had to be started again").allMatch(ChildJvm::isAlive);
  }

  private void checkAll() throws Exception {
    writer.close();
    List<String> problems = writer.problems();
    System.out.printf(
        Locale.ROOT,
        "%s: %d failovers, %d writes acknowledged, %d lost or overwritten%n",
        storage,
        BLOWS,
        writer.acknowledged(),
        problems.size());
    assertThat(problems).isEmpty();
    assertThat(writer.acknowledged()).isGreaterThan(10L * BLOWS);
  }

  /** Waits for more answers than so many, by another than this one. */
  private void awaitAcknowledged(int notBy, long before) {
    Deadline.after(PATIENCE)
        .await(
            "flags are set by another than " + notBy + ": " + servers,
            () -> writer.acknowledged() > before && writer.leader() != notBy);
  }

  private ChildJvm launch(int place) throws IOException {
    String work = directory.resolve("master-" + place).toString();
    List<String> arguments = new ArrayList<>(List.of(ports.get(place).toString(), storage, work));
    arguments.addAll(options);
    if (storage.equals("replicated_log")) {
      arguments.add("log_replica_id=" + (place + 1));
    }
    return ChildJvm.start(FlagServer.class, LIFE, arguments.toArray(String[]::new));
  }

  private static List<String> log() throws IOException {
    List<String> members = new ArrayList<>();
    for (int id = 1; id <= MASTERS; id++) {
      members.add(id + "@127.0.0.1:" + freePort());
    }
    return List.of("log_members=" + String.join(",", members));
  }

  private static List<String> postgreSql() throws Exception {
    PostgresServer server = PostgresServer.shared();
    return List.of(
        "jdbc_url=" + server.url(server.createDatabase()),
        "jdbc_user=" + PostgresServer.USER,
        "jdbc_password_file=" + server.passwordFile(),
        "jdbc_lease=5secs");
  }

  private List<String> zooKeeper() throws Exception {
    zooKeeper = Quorum.start(SYNC_LIMIT_TICKS);
    return List.of("zk=zk://" + zooKeeper.addresses() + "/flags", "zk_session_timeout=5secs");
  }

  private static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return free.getLocalPort();
    }
  }
}
