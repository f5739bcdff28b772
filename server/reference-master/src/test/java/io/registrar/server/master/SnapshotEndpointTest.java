package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Progress;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.snapshot.SnapshotHeader;
import io.registrar.snapshot.SnapshotReader;
import io.registrar.spi.StorageCatalog;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code /snapshot}: the leader and its standby give the same whole registry. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class SnapshotEndpointTest {
  @Test
  void leaderAndStandbySendTheSameWholeRegistry(@TempDir Path directory) throws Exception {
    StorageCatalog catalog = StorageCatalog.of(List.of(new ElectingProvider()));
    String registry = "--registry=electing";
    try (RunningMaster leader = RunningMaster.start(catalog, registry).awaitLeads();
        RunningMaster standby = RunningMaster.start(catalog, registry)) {
      leader.put("/agents/a1", RunningMaster.AGENT);
      leader.put("/agents/a2", RunningMaster.AGENT);
      SnapshotHeader own = save(leader, directory.resolve("own"));
      SnapshotHeader copy = save(standby, directory.resolve("copy"));
      assertThat(own.records()).isEqualTo(3);
      assertThat(own.digest().hex())
          .isEqualTo(leader.get("/registry").json().get("digest").asText());
      assertThat(List.of(copy.registry(), copy.version(), copy.digest(), copy.head()))
          .isEqualTo(List.of(own.registry(), own.version(), own.digest(), own.head()));
    }
  }

  private static SnapshotHeader save(RunningMaster master, Path file) throws Exception {
    return SnapshotFile.receive(
        master.address().resolve("/snapshot").toURL().openStream(), file, Progress.NONE);
  }

  @Test
  void aPartIsSentOnRequest() throws Exception {
    try (RunningMaster master = RunningMaster.inMemory()) {
      master.put("/agents/a1", RunningMaster.AGENT);
      master.put("/agent?id=a%2F2", RunningMaster.AGENT);
      try (SnapshotReader part =
          SnapshotFile.open(
              "part",
              master.address().resolve("/snapshot?kind=agent&id=a%2F2").toURL().openStream())) {
        assertThat(part.next().orElseThrow().key().id()).isEqualTo("a/2");
        assertThat(part.next()).isEmpty();
      }
      assertThat(master.get("/snapshot?kind=Agent").status()).isEqualTo(400);
    }
  }
}
