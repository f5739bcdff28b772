package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.internal.elector.view.ElectorView;
import io.registrar.memory.SharedMemory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A term ends with its lease, even while the elector's own thread waits for a disk. */
class BlockedElectorTest {
  private static final Duration LONG = Duration.ofSeconds(20);

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();
  private final CompletableFuture<Void> mayOpen = new CompletableFuture<>();
  private final CompletableFuture<Void> blocked = new CompletableFuture<>();
  private final CompletableFuture<Void> mayGoOn = new CompletableFuture<>();

  @Test
  void aMasterThatHangsAsItsTermBeginsCeasesToSayThatItLeads() throws Exception {
    StorageSource storage =
        () -> {
          mayOpen.join();
          return memory.open();
        };
    try (LeaderElector elector =
        LeaderElector.on("memory", work, storage).patience(Duration.ZERO).start()) {
      ElectorView.of(elector).follow(() -> elector.registrar().ifPresent(leads -> hang()));
      mayOpen.complete(null);
      try {
        assertThat(blocked).succeedsWithin(LONG);
        assertThat(elector.health().state()).isEqualTo(LeaderHealth.State.LEADING);

        memory.letLeaseRunOut();
        await().atMost(LONG).until(() -> elector.health().state() != LeaderHealth.State.LEADING);
        assertThat(elector.registrar()).isEmpty();
      } finally {
        mayGoOn.complete(null);
      }
    }
  }

  private void hang() {
    blocked.complete(null);
    mayGoOn.join();
  }
}
