package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.Outcome;
import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.fixture.process.Ports;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderHealth;
import io.registrar.record.RecordType;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.Snapshot;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.FileDamage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A master changes nothing in a directory that comes to stand at its path, and stays up. */
@Tag("slow")
class AnotherDirectoryTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  record Note(String id, String text) {}

  private static final RecordType<Note> NOTE = RecordType.json("note", Note.class, Note::id);

  enum Swap {
    MOUNTED_OVER,
    UNMOUNTED,
    COPIED_BACK
  }

  @TempDir private Path root;
  private final List<LeaderElector> masters = new ArrayList<>();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private volatile boolean writing = true;

  @AfterEach
  void close() {
    writing = false;
    masters.forEach(LeaderElector::close);
  }

  @ParameterizedTest
  @CsvSource({
    "replicated_log, , MOUNTED_OVER",
    "replicated_log, , UNMOUNTED",
    "replicated_log, , COPIED_BACK",
    "leveldb, native, MOUNTED_OVER",
    "leveldb, native, COPIED_BACK",
    "leveldb, java, UNMOUNTED",
    "leveldb, java, MOUNTED_OVER"
  })
  void aSingleMasterRefusesWritesAndKeepsItsRecords(String storage, String engine, Swap swap)
      throws Exception {
    Path work = root.resolve("work");
    Map<String, String> options = engine == null ? Map.of() : Map.of("leveldb_engine", engine);
    try (LeaderElector earlier = start(storage, work, options)) {
      put(earlier.awaitLead(LONG), "earlier", "");
    }
    FileDamage.copyTree(work, root.resolve("volume"));
    LeaderElector master = start(storage, work, options);
    Registrar registrar = master.awaitLead(LONG);
    put(registrar, "later", "");

    Map<Path, ByteBuffer> foreign = swap(work, root.resolve("volume"), swap);

    awaitOutOfOrder(master);
    assertThatThrownBy(() -> put(registrar, "refused", ""))
        .hasCauseInstanceOf(UnavailableException.class)
        .hasMessageContaining("nothing was changed")
        .hasMessageContaining("another directory");
    try (Snapshot snapshot = registrar.snapshot()) {
      assertThat(SnapshotFile.save(snapshot, root.resolve("saved"), Progress.NONE).records())
          .isEqualTo(registrar.registry().size());
    }
    assertThat(registrar.registry().get(NOTE, "later")).isPresent();

    registrar.close(); // which ends an elector that is set to exit
    await().atMost(LONG).until(() -> master.health().state() == LeaderHealth.State.STANDING_BY);
    await().during(Duration.ofMillis(500)).atMost(LONG).until(() -> !master.ended().isDone());
    assertThat(master.lastCopy().orElseThrow().registry().get(NOTE, "later")).isPresent();
    master.close();
    assertThat(contents(work)).isEqualTo(foreign);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theOthersOfThreeGoOnAndLoseNoWrite(boolean underLeader) throws Exception {
    String members = new Ports().members(3);
    for (int id = 0; id < 3; id++) {
      var options = Map.of("log_members", members, "log_replica_id", Integer.toString(id + 1));
      masters.add(
          LeaderElector.on("replicated_log", root.resolve("m" + id), options).types(NOTE).start());
    }
    await()
        .atMost(LONG)
        .until(
            () -> leader().isPresent() && masters.stream().allMatch(it -> it.health().isInOrder()));
    int hit = (masters.indexOf(leader().orElseThrow()) + (underLeader ? 0 : 1)) % 3;
    Path work = root.resolve("m" + hit);
    Path volume = root.resolve("volume");
    start("replicated_log", volume, Map.of()).awaitLead(LONG);
    masters.remove(3).close();
    CompletableFuture<Void> writer = CompletableFuture.runAsync(this::write);
    awaitWrites(20);

    Map<Path, ByteBuffer> foreign = swap(work, volume, Swap.MOUNTED_OVER);

    awaitOutOfOrder(masters.get(hit));
    awaitWrites(400); // enough for new segments and a compaction
    await()
        .atMost(LONG)
        .until(() -> leader().filter(it -> !it.equals(masters.get(hit))).isPresent());
    await()
        .atMost(LONG)
        .until(
            () ->
                leader().flatMap(LeaderElector::membership).stream()
                    .flatMap(all -> all.members().stream())
                    .anyMatch(
                        it ->
                            it.id() == hit + 1
                                && it.health()
                                    .filter(now -> now.state() == MembershipAdmin.State.SILENT)
                                    .isPresent()));
    writing = false;
    writer.get(LONG.toSeconds(), TimeUnit.SECONDS);
    assertThat(masters.get(hit).ended()).isNotDone();
    masters.get(hit).close();
    assertThat(contents(work)).isEqualTo(foreign);
    var registry = masters.get((hit + 1) % 3).current(LONG);
    assertThat(acknowledged).allMatch(id -> registry.get(NOTE, id).isPresent());
  }

  private void write() {
    for (int i = 0; writing; i++) {
      Optional<Registrar> registrar = leader().flatMap(LeaderElector::registrar);
      try {
        if (registrar.isPresent()) {
          put(registrar.get(), "n" + i, "x".repeat(60_000) + i);
          acknowledged.add("n" + i);
        }
      } catch (RegistrarException e) {
        LoggerFactory.getLogger(AnotherDirectoryTest.class).debug("not acknowledged", e);
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
      LockSupport.parkNanos(5_000_000); // sets the rate
    }
  }

  private void awaitWrites(int more) {
    int wanted = acknowledged.size() + more;
    await().atMost(LONG).until(() -> acknowledged.size() >= wanted);
  }

  private Optional<LeaderElector> leader() {
    return masters.stream().filter(it -> it.registrar().isPresent()).findFirst();
  }

  private LeaderElector start(String storage, Path work, Map<String, String> options) {
    LeaderElector master =
        LeaderElector.on(storage, work, options)
            .types(NOTE)
            .afterLostLead(AfterLostLead.EXIT)
            .start();
    masters.add(master);
    return master;
  }

  /** One small record for each write, and a large one that is overwritten. */
  private static void put(Registrar registrar, String id, String ballast)
      throws RegistrarException, InterruptedException {
    Outcome<String> outcome =
        registrar.applyAndWait(
            edit -> {
              edit.put(NOTE, new Note(id, ""));
              edit.put(NOTE, new Note("ballast", ballast));
              return id;
            });
    assertThat(outcome).isNotInstanceOf(Outcome.Refused.class);
  }

  /** Returns what is at the path afterwards. */
  private Map<Path, ByteBuffer> swap(Path work, Path volume, Swap how) throws IOException {
    if (how == Swap.UNMOUNTED) {
      FileDamage.deleteTree(volume);
      Files.createDirectory(volume);
    }
    Map<Path, ByteBuffer> foreign = contents(volume);
    Files.move(work, root.resolve("hidden"));
    if (how == Swap.COPIED_BACK) {
      await()
          .atMost(LONG)
          .ignoreExceptions()
          .untilAsserted(() -> FileDamage.deleteTree(root.resolve("hidden")));
    }
    Files.move(volume, work);
    return foreign;
  }

  private static Map<Path, ByteBuffer> contents(Path directory) throws IOException {
    Map<Path, ByteBuffer> contents = new TreeMap<>();
    try (Stream<Path> tree = Files.walk(directory)) {
      for (Path path : tree.toList()) {
        byte[] bytes = Files.isDirectory(path) ? new byte[0] : Files.readAllBytes(path);
        contents.put(directory.relativize(path), ByteBuffer.wrap(bytes));
      }
    }
    return contents;
  }

  private static void awaitOutOfOrder(LeaderElector master) {
    await().atMost(LONG).until(() -> master.health().explanation().contains("another directory"));
  }
}
