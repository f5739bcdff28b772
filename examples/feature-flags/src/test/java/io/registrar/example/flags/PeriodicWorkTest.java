package io.registrar.example.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderListener;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's line for periodic work. */
class PeriodicWorkTest {
  private final CompletableFuture<Registrar> sent = new CompletableFuture<>();

  @Test
  void theLeaderRunsTheTask(@TempDir Path work) {
    ElectorBuilder builder = LeaderElector.on("in_memory", work, Map.of());
    builder.listener(LeaderListener.every(Duration.ofSeconds(5), registrar -> sendMail(registrar)));

    try (LeaderElector elector = builder.start()) {
      assertThat(sent).succeedsWithin(Duration.ofMinutes(1)).isSameAs(elector.registrar().get());
    }
  }

  private void sendMail(Registrar registrar) {
    sent.complete(registrar);
  }
}
