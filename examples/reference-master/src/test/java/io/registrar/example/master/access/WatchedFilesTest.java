package io.registrar.example.master.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchedFilesTest {
  @Test
  void aHungDiskHoldsUpOneRequestAlone(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("credentials"), "old");
    Semaphore reads = new Semaphore(1);
    WatchedFiles<String> watched =
        new WatchedFiles<>(
            List.of(file),
            () -> {
              reads.acquireUninterruptibly();
              return Files.readString(file);
            });
    Files.writeString(file, "newer");
    CompletableFuture<Void> unlucky =
        CompletableFuture.runAsync(
            () -> await().atMost(Duration.ofMinutes(1)).until(watched::current, "newer"::equals));
    try {
      await().atMost(Duration.ofMinutes(1)).until(reads::hasQueuedThreads);
      await().during(Duration.ofMillis(1_500)).until(watched::current, "old"::equals);
    } finally {
      reads.release();
    }
    assertThat(unlucky).succeedsWithin(Duration.ofMinutes(1));
  }
}
