package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.fixture.process.Ports;
import io.registrar.leader.LeaderElector;
import io.registrar.tck.fault.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A master whose files are deleted under it says so, and keeps its records in memory. */
@Tag("slow")
class DeletedFilesTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  @TempDir private Path work;
  private final List<LeaderElector> masters = new ArrayList<>();

  @AfterEach
  void close() {
    masters.forEach(LeaderElector::close);
  }

  @Test
  void aStandbyOnTheLogIsOutOfOrder() throws IOException {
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
    deleteFilesIn(work.resolve("m" + (standby + 1)).resolve("replicated_log/registry.log/current"));
    awaitOutOfOrder(masters.get(standby));
  }

  @Test
  void aLeaderOnLevelDbIsOutOfOrder() throws Exception {
    masters.add(LeaderElector.on("leveldb", work, Map.of()).start());
    Registrar registrar = masters.get(0).awaitLead(LONG);
    deleteFilesIn(work.resolve("registry.leveldb"));
    awaitOutOfOrder(masters.get(0));
    assertThat(registrar.hasTerminated()).as("a backup can still be saved").isFalse();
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
