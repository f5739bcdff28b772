package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistryMove;
import io.registrar.fixture.process.Ports;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.StorageSource;
import io.registrar.spi.Storage;
import io.registrar.tck.fault.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
