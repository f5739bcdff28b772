package io.registrar.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.RegistryMove;
import io.registrar.fixture.process.Ports;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.StorageSource;
import io.registrar.record.RecordType;
import io.registrar.spi.Storage;
import io.registrar.tck.fault.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A master whose files are deleted under it says so, and keeps its records in memory. */
@Tag("slow")
class DeletedFilesTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final String SEGMENTS = "replicated_log/registry.log/current";

  @TempDir private Path work;
  private final List<LeaderElector> masters = new ArrayList<>();

  @AfterEach
  void close() {
    masters.forEach(LeaderElector::close);
  }

  @Test
  void aStandbyOnTheLogIsOutOfOrderAndFetchesTheLogOnceItHasFailed() throws IOException {
    String members = new Ports().members(3);
    for (int id = 1; id <= 3; id++) {
      var options = Map.of("log_members", members, "log_replica_id", Integer.toString(id));
      masters.add(LeaderElector.on("replicated_log", work.resolve("m" + id), options).start());
    }
    await()
        .atMost(LONG)
        .until(
            () ->
                masters.stream().allMatch(it -> it.health().isInOrder())
                    && masters.stream().anyMatch(it -> it.registrar().isPresent()));
    int standby = masters.get(0).registrar().isPresent() ? 1 : 0;
    Path own = work.resolve("m" + (standby + 1));
    deleteFilesIn(own.resolve(SEGMENTS));
    awaitOutOfOrder(masters.get(standby));

    failReplica(own);

    await().atMost(LONG).until(() -> masters.get(standby).health().isInOrder());
    assertThat(own.resolve(SEGMENTS)).isNotEmptyDirectory();
  }

  @Test
  void aLeaderOnLevelDbIsOutOfOrder() throws Exception {
    masters.add(LeaderElector.on("leveldb", work, Map.of()).start());
    Registrar registrar = masters.get(0).awaitLead(LONG);
    deleteFilesIn(work.resolve("registry.leveldb"));
    awaitOutOfOrder(masters.get(0));
    assertThat(registrar.hasTerminated()).as("a backup can still be saved").isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "java, .sst, false", "java, .sst, true", "java, MANIFEST, false",
    "native, .sst, false", "native, .sst, true", "native, MANIFEST, false"
  })
  void aMasterOnLevelDbKeepsEveryAcknowledgedRecordThroughFurtherWrites(
      String engine, String part, boolean changesAByte) throws Exception {
    var builder =
        LeaderElector.on("leveldb", work, Map.of("leveldb_engine", engine))
            .types(Note.TYPE)
            .afterLostLead(AfterLostLead.EXIT);
    Map<String, Note> acknowledged = new HashMap<>();
    try (LeaderElector earlier = builder.start()) {
      put(earlier.awaitLead(LONG), new Note("m", "in a table"), acknowledged);
    }
    LeaderElector master = builder.start();
    masters.add(master);
    Registrar registrar = master.awaitLead(LONG);
    for (Path file : FileDamage.filesBelow(work.resolve("registry.leveldb"))) {
      if (changesAByte && file.toString().contains(part)) {
        Files.write(
            file,
            Files.readString(file, ISO_8859_1).replace("a table", "A table").getBytes(ISO_8859_1),
            StandardOpenOption.WRITE);
      } else if (file.toString().contains(part)) {
        Files.delete(file);
        awaitOutOfOrder(master);
      }
    }

    Throwable refusal =
        catchThrowable(
            () -> {
              for (int i = 0; i < 300; i++) {
                put(
                    registrar,
                    new Note(i % 2 == 0 ? "a" : "z", i + "x".repeat(200_000)),
                    acknowledged);
              }
            });

    if (changesAByte) {
      assertThat(refusal).isInstanceOf(RegistrarException.class);
      await()
          .during(Duration.ofSeconds(2))
          .atMost(LONG)
          .until(
              () -> master.health().explanation().contains(".sst has been emptied or overwritten"));
    }
    assertThat(master.ended()).isNotDone();
    assertThat(master.lastCopy().orElseThrow().registry().all(Note.TYPE))
        .containsExactlyInAnyOrderElementsOf(acknowledged.values());
  }

  record Note(String id, String text) {
    static final RecordType<Note> TYPE = RecordType.json("note", Note.class, Note::id);
  }

  private static void put(Registrar registrar, Note note, Map<String, Note> acknowledged)
      throws Exception {
    registrar
        .applyAndWait(
            edit -> {
              edit.put(Note.TYPE, note);
              return true;
            })
        .result();
    acknowledged.put(note.id(), note);
  }

  @Test
  void anIdleLogOfOneNoticesThatItsReplicaHasFailed() throws Exception {
    LeaderElector master = soleMember();
    failReplica(work);
    LeaderEnd end = master.ended().get(LONG.toSeconds(), TimeUnit.SECONDS);
    assertThat(end.explanation()).contains("names another owner");
    assertThat(end.next()).isEqualTo(LeaderEnd.Next.START_AGAIN);
  }

  @Test
  void aLeaderWhoseReplicaHasFailedSaysWhyItsLeaseWasLost() throws Exception {
    var options = Map.of("log_members", new Ports().members(1), "log_replica_id", "1");
    var builder = LeaderElector.on("replicated_log", work, options);
    masters.add(builder.afterLostLead(AfterLostLead.EXIT).start());
    masters.get(0).awaitLead(LONG);
    failReplica(work);
    LeaderEnd end = masters.get(0).ended().get(LONG.toSeconds(), TimeUnit.SECONDS);
    assertThat(end.explanation()).contains("names another owner");
  }

  @Test
  void aLogOfOneThatHasFailedKeepsItsCopyAndOpensNothing() throws Exception {
    LeaderElector master = soleMember();
    long version = master.awaitLead(LONG).registry().version();
    deleteFilesIn(work.resolve(SEGMENTS));
    failReplica(work);
    await().atMost(LONG).until(() -> master.registrar().isEmpty());
    await()
        .during(Duration.ofSeconds(3))
        .atMost(LONG)
        .until(() -> master.health().explanation().contains("has been deleted"));
    assertThat(master.ended()).isNotDone();
    assertThat(master.lastCopy().orElseThrow().registry().version()).isEqualTo(version);
    assertThat(work.resolve(SEGMENTS)).isEmptyDirectory();
  }

  @Test
  void aLogOfOneThatHasFailedWithAnEmptiedSegmentKeepsItsCopyAndOpensNothing() throws Exception {
    LeaderElector master = soleMember();
    long version = master.awaitLead(LONG).registry().version();
    Path segment = work.resolve(SEGMENTS).resolve("segment-0000000001.log");
    Files.write(segment, new byte[0]);
    failReplica(work);
    await().atMost(LONG).until(() -> master.registrar().isEmpty());
    await()
        .during(Duration.ofSeconds(3))
        .atMost(LONG)
        .until(() -> master.health().explanation().contains(segment + " has been emptied"));
    assertThat(master.health().explanation()).contains("'Deleted files'");
    assertThat(master.ended()).isNotDone();
    assertThat(master.lastCopy().orElseThrow().registry().version()).isEqualTo(version);
  }

  @Test
  void aMasterThatHasMovedItsRegistryEnds() throws Exception {
    LeaderElector master = soleMember();
    Registrar registrar = master.awaitLead(LONG);
    deleteFilesIn(work.resolve(SEGMENTS));
    awaitOutOfOrder(master);
    StorageSource moved = StorageSource.named("leveldb", work.resolve("new"), Map.of());
    try (Storage target = moved.open()) {
      var place = new RegistryMove.Place("leveldb", "");
      new RegistryMove(target, place, Progress.NONE, LONG).run(registrar);
    }
    assertThat(master.ended().get(LONG.toSeconds(), TimeUnit.SECONDS).hasMoved()).isTrue();
  }

  private LeaderElector soleMember() throws Exception {
    LeaderElector master =
        LeaderElector.on("replicated_log", work, Map.of())
            .afterLostLead(AfterLostLead.EXIT)
            .start();
    masters.add(master);
    master.awaitLead(LONG);
    return master;
  }

  /** A replica ends once its lock file names another owner. */
  private static void failReplica(Path work) throws IOException {
    for (Path file : FileDamage.filesBelow(work.resolve("replicated_log"))) {
      if (file.endsWith("lock")) {
        Files.delete(file);
        Files.writeString(file, "process 7");
      }
    }
  }

  private static void awaitOutOfOrder(LeaderElector master) {
    await().atMost(LONG).until(() -> master.health().explanation().contains("has been deleted"));
  }

  private static void deleteFilesIn(Path directory) throws IOException {
    for (Path file : FileDamage.filesBelow(directory)) {
      Files.delete(file);
    }
  }
}
