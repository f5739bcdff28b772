package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.sql.MySqlServer;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.tck.fault.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three processes of {@link MigratingService} roll to a migrated version and back, on a bad day.
 */
@Tag("long")
@Timeout(900)
class MigrationRolloutTest {
  private static final Duration LONG = Duration.ofMinutes(2);

  @TempDir private Path home;
  private final Map<Integer, ChildJvm> running = new TreeMap<>();
  private final Map<Integer, String> health = new HashMap<>();
  private final Set<Long> acknowledged = new HashSet<>();
  private String storage = "";
  private IntFunction<Map<String, String>> options = id -> Map.of();
  private int leader;
  private boolean filled;

  @AfterEach
  void stop() {
    running.values().forEach(ChildJvm::close);
  }

  @Test
  void replicatedLog() throws Exception {
    String members =
        "1@127.0.0.1:"
            + FreePorts.next()
            + ",2@127.0.0.1:"
            + FreePorts.next()
            + ",3@127.0.0.1:"
            + FreePorts.next();
    roll("replicated_log", id -> Map.of("log_replica_id", "" + id, "log_members", members));
  }

  @Test
  void postgres() throws Exception {
    PostgresServer server = PostgresServer.shared();
    Map<String, String> database = server.options(server.url(server.createDatabase()));
    roll("jdbc", id -> database);
  }

  @Test
  void mariaDb() throws Exception {
    MySqlServer server = MySqlServer.shared(MySqlServer.Flavour.MARIADB);
    Map<String, String> database = server.options(server.url(server.createDatabase()));
    roll("jdbc", id -> database);
  }

  @Test
  void zooKeeper(@TempDir Path data) throws Exception {
    try (EmbeddedServer server = EmbeddedServer.start(data)) {
      roll("zookeeper", id -> Map.of("zk", "zk://" + server.connectString() + "/registrar"));
    }
  }

  private void roll(String name, IntFunction<Map<String, String>> settings) throws Exception {
    storage = name;
    options = settings;
    for (int id = 1; id <= 3; id++) {
      start(id, 0);
    }
    until(
        "a leader",
        () ->
            leader > 0 && health.size() == 3 && health.values().stream().allMatch(String::isEmpty));
    running.get(leader).send("fill");
    until("the records", () -> filled);
    int last = leader;
    int first = last % 3 + 1;

    replace(first, 1, "build/u1 cannot be read");
    running.get(leader).send("mend");
    until("the mended record", () -> health.get(first).isEmpty());
    Files.createFile(home.resolve(MigratingService.DOOM));
    replace(first % 3 + 1, 1, "");
    awaitWrites();
    stop(last);
    start(last, 1);
    until("the converter's death", () -> running.values().stream().anyMatch(it -> !it.isAlive()));
    start(
        running.keySet().stream()
            .filter(it -> !running.get(it).isAlive())
            .findFirst()
            .orElseThrow(),
        1);
    awaitWrites();

    int standby = leader % 3 + 1;
    replace(standby, 0, "migration 1");
    awaitWrites();
    for (int i = 0; i < 3; i++) {
      replace((standby + i - 1) % 3 + 1, 2, "");
    }
    awaitWrites();
  }

  /** Waits until its health has these words, or until it is in order if there are none. */
  private void replace(int id, int version, String words) throws Exception {
    stop(id);
    start(id, version);
    until(
        "instance " + id + " says '" + words + "'",
        () ->
            health.containsKey(id)
                && (words.isEmpty() ? health.get(id).isEmpty() : health.get(id).contains(words)));
  }

  private void stop(int id) throws IOException {
    running.get(id).send("stop");
    running.get(id).awaitExit();
    listen();
  }

  private void start(int id, int version) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("" + version, storage, home.resolve("work" + id).toString()));
    options.apply(id).forEach((name, value) -> arguments.add(name + "=" + value));
    Optional.ofNullable(running.remove(id)).ifPresent(ChildJvm::close);
    health.remove(id);
    running.put(
        id,
        ChildJvm.start(
            MigratingService.class, Duration.ofMinutes(15), arguments.toArray(String[]::new)));
  }

  private void awaitWrites() {
    listen();
    int before = acknowledged.size();
    until("writes", () -> acknowledged.size() > before + 10);
  }

  private void until(String what, BooleanSupplier condition) {
    await(what)
        .pollInSameThread()
        .atMost(LONG)
        .untilAsserted(
            () -> {
              listen();
              assertThat(condition.getAsBoolean()).as("%s", health).isTrue();
            });
  }

  private void listen() {
    running.forEach((id, process) -> process.drain().forEach(line -> hear(id, line)));
  }

  /** A lost write would let a later one get the same number. */
  private void hear(int id, String line) {
    if (line.startsWith("WRONG")
        || (line.startsWith("acknowledged ")
            && !acknowledged.add(Long.valueOf(line.substring(13))))) {
      throw new IllegalStateException("instance " + id + ": " + line);
    }
    if (line.startsWith("health")) {
      health.put(id, line.substring(6).strip());
    }
    leader = line.equals("leads") ? id : leader;
    filled |= line.equals("filled");
  }
}
