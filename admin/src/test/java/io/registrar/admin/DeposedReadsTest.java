package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderListener;
import io.registrar.memory.SharedMemory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeposedReadsTest {
  @Test
  void aMasterShowsACopyAsSoonAsItsTermIsOver(@TempDir Path work) throws Exception {
    SharedMemory memory = new SharedMemory();
    var started = new CompletableFuture<Boolean>();
    var released = new CompletableFuture<Boolean>();
    LeaderListener keepsTheRegistrarOpen =
        LeaderListener.every(
            Duration.ofDays(1),
            registrar -> {
              started.complete(true);
              released.join();
            });
    LeaderElector elector =
        EmbeddedMaster.on(memory, work)
            .patience(Duration.ZERO)
            .listener(keepsTheRegistrarOpen)
            .start();
    try (EmbeddedMaster master = new EmbeddedMaster(elector, Map.of()).awaitLeads()) {
      try {
        assertThat(started).succeedsWithin(Duration.ofMinutes(1));
        assertThat(master.get("/records").headers().firstValue("Age")).isEmpty();
        memory.depose();
        await().atMost(Duration.ofMinutes(1)).until(() -> elector.registrar().isEmpty());
        assertThat(master.get("/records").headers().firstValue("Age")).isPresent();
      } finally {
        released.complete(true);
      }
    }
  }
}
