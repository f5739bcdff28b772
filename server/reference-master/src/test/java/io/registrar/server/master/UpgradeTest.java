package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.UpgradeStatus;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.UnavailableException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How far the formats have grown, over HTTP and in the metrics. */
class UpgradeTest {
  @Test
  void itSaysWhatTheStorageWaitsForUntilThatIsDone(@TempDir Path directory) throws Exception {
    FaultyProvider storage = new FaultyProvider();
    int newest = UpgradeStatus.newestLevel();
    try (RunningMaster master =
        RunningMaster.start(
            StorageCatalog.of(List.of(storage)),
            "--registry=faulty",
            "--work_dir=" + directory.resolve("work"))) {
      String finished =
          "{\"level\":"
              + newest
              + ",\"newest\":"
              + newest
              + ",\"finished\":true,\"olderMembers\":[]}";
      assertThat(master.get("/upgrade").json()).hasToString(finished);
      storage.inject(
          () -> {
            throw new UnavailableException("shared with others");
          });
      JsonNode waits = master.post("/upgrade").json();
      assertThat(waits.path("finished").asBoolean()).isFalse();
      assertThat(waits.path("waitsFor").asText()).isEqualTo("shared with others");
      assertThat(master.get("/upgrade").json()).isEqualTo(waits);
      storage.inject(FaultyProvider.NONE);
      assertThat(master.post("/upgrade?seconds=9").json()).hasToString(finished);
      assertThat(master.post("/upgrade?seconds=0").status()).isEqualTo(400);
      JsonNode metrics = master.get("/metrics/snapshot").json();
      assertThat(metrics.path("registrar/feature_level").asInt()).isEqualTo(newest);
      assertThat(metrics.path("registrar/newest_feature_level").asInt()).isEqualTo(newest);
    }
  }
}
