package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.RegistryHead;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.release.OpenedRegistry;
import io.registrar.release.Release;
import io.registrar.server.fleet.ChildMaster;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StoredRecord;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A registry with 100,000 agents and records of every kind is saved, restored and migrated from
 * each storage to the next, by the real programs, while a fleet changes it.
 */
@Tag("long")
@Timeout(value = 2400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MoveAtScaleTest {
  private static final int AGENTS = Integer.getInteger("registrar.agents", 100_000);
  private static final int BATCH = 2_000;
  private static final int MOVED = 8;
  private static final Duration LIFE = Duration.ofMinutes(15);
  private static final Class<?> FLEET = io.registrar.server.fleet.Main.class;
  private static final Class<?> COMMAND = io.registrar.cli.Main.class;

  @TempDir private Path home;
  @AutoClose private EmbeddedServer zooKeeper;

  private record Place(String provider, Path work, Map<String, String> options) {
    Storage open() throws Exception {
      return OpenedRegistry.open(provider, work, options);
    }

    ChildMaster startMaster() {
      return new ChildMaster(ChildMaster.command(List.of(flagsAfter("--port=0"))).patience(LIFE));
    }

    String[] flagsAfter(String... words) {
      List<String> all = new ArrayList<>(List.of(words));
      all.addAll(List.of("--registry=" + provider, "--work_dir=" + work));
      options.forEach((name, value) -> all.add("--" + name + "=" + value));
      return all.toArray(String[]::new);
    }
  }

  @BeforeEach
  void startZooKeeper() throws Exception {
    zooKeeper = EmbeddedServer.start(home.resolve("zookeeper"), 0, Duration.ofSeconds(40));
  }

  @Test
  void aroundAllStorages() throws Exception {
    Place from = filled();
    for (String provider : List.of("jdbc", "zookeeper", "replicated_log", "leveldb")) {
      Place to = empty(provider);
      Path file = home.resolve(provider + ".snapshot");
      saveAndMigrate(from, file, to);
      try (Storage old = from.open()) {
        assertSameRecords(old.read(LIFE), to);
      }
      Place copy = empty(provider);
      run(
          COMMAND,
          copy.flagsAfter("snapshot", "restore", file.toString(), "--registry_name=registry"));
      assertSameRecords(SnapshotFile.open(file), copy);
      from = to;
    }
    try (ChildMaster master = from.startMaster()) {
      awaitLeadAndCheck(master, from);
    }
  }

  @Test
  void oneMasterKeepsLeading() throws Exception {
    Place from = filled();
    try (ChildMaster master = from.startMaster()) {
      String at = awaitLeadAndCheck(master, from);
      try (ChildJvm fleet = startFleet(at);
          WriteGapProbe probe = new WriteGapProbe(at.substring("--master=".length()))) {
        for (String provider : List.of("jdbc", "zookeeper", "replicated_log", "leveldb")) {
          Place to = emptyIn(from.work(), provider);
          probe.takeLongestGap();
          List<String> printed = run(COMMAND, to.flagsAfter("migrate", at, "--keep_leading"));
          System.out.printf(
              Locale.ROOT,
              "%s to %s: longest gap between writes %d ms %s%n",
              from.provider(),
              provider,
              probe.takeLongestGap().toMillis(),
              printed.stream().filter(line -> line.endsWith(" ms")).toList());
          from = to;
        }
        assertThat(fleet.isAlive()).as(fleet.errorText()).isTrue();
      }
    }
    try (ChildMaster master = from.startMaster()) {
      awaitLeadAndCheck(master, from);
    }
    try (Storage storage = from.open();
        Snapshot last = storage.read(LIFE)) {
      assertThat(records(last).size()).isGreaterThan(AGENTS);
    }
  }

  private void saveAndMigrate(Place from, Path file, Place to) throws Exception {
    try (ChildMaster master = from.startMaster()) {
      String at = awaitLeadAndCheck(master, from);
      long before = journal().toFile().length();
      try (ChildJvm fleet = startFleet(at)) {
        Deadline.after(LIFE)
            .await("the fleet is at work", () -> journal().toFile().length() > before + 10_000);
        run(COMMAND, "snapshot", "save", file.toString(), at);
        List<String> printed = run(COMMAND, to.flagsAfter("migrate", at));
        assertThat(master.awaitExit()).isEqualTo(MOVED);
        assertThat(fleet.isAlive()).as(fleet.errorText()).isTrue();
        String held =
            printed.stream().filter(line -> line.contains("held")).findFirst().orElseThrow();
        System.out.println(from.provider() + " to " + to.provider() + ": " + held);
      }
    }
  }

  /** Checks that all that was acknowledged is there, and returns the master's address as a flag. */
  private String awaitLeadAndCheck(ChildMaster master, Place place) throws Exception {
    long began = System.nanoTime();
    String at = "--master=" + master.leading().address();
    System.out.printf(
        Locale.ROOT,
        "%s: a new master leads after %.1f s%n",
        place.provider(),
        (System.nanoTime() - began) / 1e9);
    if (Files.exists(journal())) {
      run(FLEET, at, "--file=" + journal(), "--check");
    }
    return at;
  }

  private ChildJvm startFleet(String master) throws Exception {
    return ChildJvm.start(
        FLEET,
        LIFE,
        master,
        "--file=" + journal(),
        "--agents=500",
        "--churn=2000000000",
        "--concurrency=2");
  }

  private Path journal() {
    return home.resolve("fleet.log");
  }

  private static void assertSameRecords(Snapshot expected, Place place) throws Exception {
    try (expected;
        Storage storage = place.open();
        Snapshot found = storage.read(LIFE)) {
      assertThat(RegistryHead.of(found).digest()).isEqualTo(RegistryHead.of(expected).digest());
      Set<StoredRecord> records = records(found);
      assertThat(records.size()).isGreaterThan(AGENTS);
      assertThat(records.equals(records(expected))).as("the same bytes in %s", place).isTrue();
      assertThat(records.stream().map(stored -> stored.key().kind()).distinct())
          .containsAll(
              Release.FIRST.records().stream().map(stored -> stored.key().kind()).toList());
    }
  }

  private static Set<StoredRecord> records(Snapshot snapshot) throws Exception {
    Set<StoredRecord> records = new HashSet<>();
    for (Optional<StoredRecord> next = snapshot.next(); next.isPresent(); next = snapshot.next()) {
      records.add(next.get());
    }
    return records;
  }

  private static List<String> run(Class<?> main, String... arguments) throws Exception {
    try (ChildJvm child = ChildJvm.start(main, LIFE, arguments)) {
      Deadline.after(LIFE).await("the command ends", () -> !child.isAlive());
      int status = child.awaitExit();
      List<String> printed = child.drain();
      assertThat(status).as("%s %s", printed, child.errorText()).isZero();
      return printed;
    }
  }

  /** The first release's store has records of every kind, including an embedder's own. */
  private Place filled() throws Exception {
    Place first =
        new Place(
            "leveldb", Release.FIRST.unpack("leveldb-native", home.resolve("first")), Map.of());
    RegistrarOptions options = RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build();
    try (Storage storage = first.open();
        Registrar registrar = Registrar.recover(storage, options)) {
      for (int batch = 0; batch < AGENTS / BATCH; batch++) {
        String rack = "rack-" + batch;
        registrar
            .applyAndWait(
                edit -> {
                  for (int i = 0; i < BATCH; i++) {
                    String id = rack + "-" + i;
                    edit.put(
                        Agent.TYPE,
                        Agent.registered(
                            id, new AgentInfo(id, 5051, Map.of("rack", rack), Map.of())));
                  }
                  return BATCH;
                },
                Principal.MASTER)
            .result();
      }
    }
    return first;
  }

  /** The default LevelDB directory there holds the registry that has moved away. */
  private Place emptyIn(Path work, String provider) throws Exception {
    Place fresh = empty(provider);
    return new Place(
        provider,
        work,
        provider.equals("leveldb")
            ? Map.of("leveldb_path", fresh.work().toString())
            : fresh.options());
  }

  private Place empty(String provider) throws Exception {
    Path work = Files.createTempDirectory(home, provider);
    PostgresServer postgres = PostgresServer.shared();
    Map<String, String> options =
        switch (provider) {
          case "jdbc" -> postgres.options(postgres.url(postgres.createDatabase()));
          case "zookeeper" ->
              Map.of("zk", "zk://" + zooKeeper.connectString() + "/" + work.getFileName());
          default -> Map.of();
        };
    return new Place(provider, work, options);
  }
}
