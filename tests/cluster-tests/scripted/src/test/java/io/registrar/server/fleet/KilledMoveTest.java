package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Principal;
import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.RegistryHead;
import io.registrar.RegistryImport;
import io.registrar.RegistryOrigin.Role;
import io.registrar.RegistryState;
import io.registrar.Witness;
import io.registrar.cli.inspect.VerifyVerb;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.fixture.net.Requests;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.zookeeper.Quorum;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * The leading master is killed at random moments while it moves its own registry, and agents
 * register: afterwards one place at most is active, and whole; begun again, the move ends well, and
 * what was acknowledged is there.
 */
@Tag("long")
@Timeout(value = 3600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KilledMoveTest {
  private static final int AGENTS = 5_000;
  private static final int KILLS = ThisRun.cases(13);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int SYNC_LIMIT_TICKS = 40;

  @TempDir private Path home;
  @AutoClose private @Nullable Quorum zooKeeper;
  private final long seed = System.nanoTime();
  private final Random random = new Random(seed);
  private Path many;

  /** How long a move takes from its request to the end, as far as is known. */
  private long millis = 1_500;

  @BeforeEach
  void start() throws Exception {
    many = home.resolve("many.snapshot");
    try (Storage memory = new InMemoryStorage()) {
      MasterInfo nobody = new MasterInfo("m", "", "", "");
      try (Registrar registrar =
          Registrar.recover(memory, RegistrarOptions.leading(nobody).build())) {
        registrar
            .applyAndWait(
                edit -> {
                  for (int i = 0; i < AGENTS; i++) {
                    AgentInfo info = new AgentInfo("host-" + i, 5051, Map.of(), Map.of());
                    edit.put(Agent.TYPE, Agent.registered("a" + i, info));
                  }
                  return AGENTS;
                },
                Principal.MASTER)
            .result();
      }
      try (Snapshot all = memory.read(TIMEOUT)) {
        SnapshotFile.save(all, many, Progress.NONE);
      }
    }
  }

  @Test
  void fromLevelDbToALog() throws Exception {
    series("leveldb", Map.of(), "replicated_log", Map.of());
  }

  @Test
  void fromALogToPostgreSql() throws Exception {
    series("replicated_log", Map.of(), "jdbc", postgreSql());
  }

  @Test
  void fromPostgreSqlToZooKeeper() throws Exception {
    series("jdbc", postgreSql(), "zookeeper", zooKeeper());
  }

  @Test
  void fromZooKeeperToLevelDb() throws Exception {
    series("zookeeper", zooKeeper(), "leveldb", Map.of());
  }

  private static Map<String, String> postgreSql() throws Exception {
    PostgresServer server = PostgresServer.shared();
    return Map.of(
        "jdbc_url",
        server.url(server.createDatabase()),
        "jdbc_user",
        PostgresServer.USER,
        "jdbc_password_file",
        server.passwordFile().toString(),
        "jdbc_lease",
        "5secs");
  }

  private Map<String, String> zooKeeper() throws Exception {
    Quorum servers = Quorum.start(SYNC_LIMIT_TICKS);
    zooKeeper = servers;
    return Map.of("zk", "zk://" + servers.addresses() + "/moves", "zk_session_timeout", "5secs");
  }

  private void series(
      String from, Map<String, String> fromOptions, String to, Map<String, String> toOptions)
      throws Exception {
    int left = 0;
    for (int i = 0; i < KILLS; i++) {
      Path work = Files.createDirectory(home.resolve(from + i));
      String name = "r" + i;
      MigrationEndpoint old = new MigrationEndpoint(from, name, fromOptions, work);
      MigrationEndpoint target = new MigrationEndpoint(to, name, toOptions, work);
      try (Storage empty = old.open()) {
        new RegistryImport(() -> SnapshotFile.open(many), empty, Role.COPY, Progress.NONE, TIMEOUT)
            .run();
        Witness.in(work, from).begin(empty, TIMEOUT);
      }
      left += killedOnce(old, target, "seed " + seed + ", " + i) ? 1 : 0;
    }
    System.out.printf(
        "%s to %s: %d of %d had left when they were killed; a move takes some %d ms%n",
        from, to, left, KILLS, millis);
  }

  /** Whether the registry had left its old place by then. */
  private boolean killedOnce(MigrationEndpoint old, MigrationEndpoint target, String as)
      throws Exception {
    Set<String> acknowledged = moveAndKill(old, target);
    Optional<RegistryHead> before = old.head();
    Optional<RegistryHead> there = target.head();
    boolean hasLeft = before.orElseThrow().state() == RegistryState.MOVED;
    assertThat(hasLeft || !isActive(there)).as("one at most is active: %s", as).isTrue();
    requireWhole(hasLeft && isActive(there) ? target : old, hasLeft && !isActive(there));
    if (hasLeft) {
      finish(old, target);
    } else {
      moveAgain(old, target);
    }
    assertThat(old.head().orElseThrow().state()).as(as).isEqualTo(RegistryState.MOVED);
    requireWhole(target, false);
    assertThat(target.agents())
        .as(as)
        .hasSizeGreaterThanOrEqualTo(AGENTS)
        .containsAll(acknowledged);
    outOfHabit(old);
    master(target).leading().close();
    return hasLeft;
  }

  private static boolean isActive(Optional<RegistryHead> head) {
    return head.filter(found -> found.state() == RegistryState.ACTIVE).isPresent();
  }

  /** Answers the agents whose registration was acknowledged meanwhile. */
  private Set<String> moveAndKill(MigrationEndpoint old, MigrationEndpoint target)
      throws Exception {
    Set<String> acknowledged = new ConcurrentSkipListSet<>();
    try (ChildMaster master = master(old).leading()) {
      URI address = master.address();
      CompletableFuture<Void> agents =
          CompletableFuture.runAsync(() -> register(address, acknowledged));
      long began = System.nanoTime();
      CompletableFuture<LogMasters.Result> move =
          CompletableFuture.supplyAsync(() -> target.migrateTo("--master=" + address));
      // Every other one near the end, where little time decides much.
      double share = random.nextBoolean() ? random.nextDouble() : random.nextDouble(0.8, 1.05);
      LockSupport.parkNanos((long) (share * millis * 1_000_000));
      boolean hadEnded = move.isDone();
      long took = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
      master.kill();
      agents.get();
      move.get();
      millis = hadEnded ? Math.min(millis, took) * 9 / 10 : millis * 11 / 10;
    }
    return acknowledged;
  }

  private void register(URI master, Set<String> acknowledged) {
    for (int i = 0; ; i++) {
      URI agent = master.resolve("/agents/meanwhile-" + i);
      try {
        if (Requests.send("PUT", agent, "{\"hostname\":\"h\",\"port\":5051}").statusCode() != 201) {
          return;
        }
        acknowledged.add("meanwhile-" + i);
      } catch (IOException e) {
        return; // it was killed
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }

  private void moveAgain(MigrationEndpoint old, MigrationEndpoint target) throws Exception {
    try (ChildMaster master = master(old).leading()) {
      URI address = master.address();
      long began = System.nanoTime();
      LogMasters.Result again = target.migrateTo("--master=" + address);
      // On a slow machine the first estimate would put every kill at the beginning of the move.
      millis = Math.max(millis, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began));
      assertThat(again.status()).as(again.text()).isZero();
      assertThat(master.awaitExit()).isEqualTo(8);
    }
  }

  /** The lease of the master that was killed may have to run out first. */
  private static void finish(MigrationEndpoint old, MigrationEndpoint target) throws Exception {
    List<String> flags = new ArrayList<>(old.flags());
    flags.add("--work_dir=" + old.work());
    Path file = Files.write(old.work().resolveSibling("flags"), flags);
    List<String> said = new ArrayList<>();
    Deadline.after(TIMEOUT)
        .await(
            "the move is finished: " + said,
            () -> {
              LogMasters.Result finished = target.migrateTo("--from=" + file);
              said.add(finished.text());
              return finished.status() == 0;
            });
  }

  /** A master that is started at the old place is told where the registry is. */
  private static void outOfHabit(MigrationEndpoint old) throws Exception {
    try (ChildMaster master = master(old)) {
      assertThat(master.awaitExit()).as("%s", old).isEqualTo(8);
      assertThat(master.hasLed()).as("it has led").isFalse();
      assertThat(master.text())
          .contains("MOVED (to --registry=", "start this master with those settings");
    }
  }

  private static void requireWhole(MigrationEndpoint place, boolean inBetween) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    List<String> arguments = new ArrayList<>(place.flags());
    arguments.add("--work_dir=" + place.work());
    int status =
        new CommandLine(new VerifyVerb(StorageCatalog.discover()).spec())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setOut(out)
            .setErr(out)
            .execute(arguments.toArray(String[]::new));
    assertThat(status).as(text.toString()).isZero();
    assertThat(text.toString()).contains(inBetween ? "MOVED" : "ACTIVE");
  }

  private static ChildMaster master(MigrationEndpoint at) {
    List<String> arguments = new ArrayList<>(at.flags());
    arguments.addAll(List.of("--work_dir=" + at.work(), "--port=0", "--after_lost_lead=standby"));
    return new ChildMaster(ChildMaster.command(arguments, ChildMaster.SMALL_HEAP));
  }
}
