package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.fixture.net.FreePorts;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log's finding reaches the admin port of real masters, and ends with its cause. */
@Tag("long")
class LostMajorityAdviceTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir private Path work;
  private final String members =
      "1@127.0.0.1:" + FreePorts.next() + ",2@127.0.0.1:" + FreePorts.next();

  @Test
  void theSurvivorNamesTheWaysOutUntilTheOldDiskIsBack() throws Exception {
    try (EmbeddedMaster survivor = start(1, "survivor")) {
      electWithTheOldDisk(survivor);
      try (EmbeddedMaster empty = start(2, "new")) {
        await()
            .atMost(PATIENCE)
            .untilAsserted(
                () -> {
                  HttpResponse<String> refusal =
                      survivor.send("DELETE", "/members/2?seconds=1", "");
                  assertThat(refusal.statusCode()).isEqualTo(503);
                  assertThat(refusal.body())
                      .contains("majority is lost", "old disk", "A lost majority")
                      .doesNotContain("try again");
                });
        assertThat(empty.elector.registrar()).isEmpty();
      }
      electWithTheOldDisk(survivor);
    }
  }

  private void electWithTheOldDisk(EmbeddedMaster survivor) throws Exception {
    try (EmbeddedMaster old = start(2, "old")) {
      await()
          .atMost(PATIENCE)
          .until(() -> Stream.of(survivor, old).anyMatch(it -> it.elector.registrar().isPresent()));
      assertThat(survivor.get("/status").body()).doesNotContain("lost majority");
    }
  }

  private EmbeddedMaster start(int id, String disk) throws IOException {
    Map<String, String> flags = Map.of("log_replica_id", "" + id, "log_members", members);
    return new EmbeddedMaster(EmbeddedMaster.log(work.resolve(disk), flags), Map.of());
  }
}
