package io.registrar.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchedFilesTest {
  @TempDir private Path directory;

  @Test
  void aSwappedLinkIsReadThoughNobodyAsksAndAHungDiskHoldsUpNobody() throws Exception {
    Path file = directory.resolve("credentials");
    Files.createSymbolicLink(file, Files.writeString(directory.resolve("1"), "old"));
    Semaphore reads = new Semaphore(1);
    WatchedFiles.Reader<String> reader =
        () -> {
          reads.acquireUninterruptibly();
          return Files.readString(file);
        };
    try (WatchedFiles<String> watched = new WatchedFiles<>(List.of(file), reader)) {
      Path next = Files.writeString(directory.resolve("2"), "new");
      Files.move(
          Files.createSymbolicLink(directory.resolve("next"), next),
          file,
          StandardCopyOption.ATOMIC_MOVE);
      try {
        await().atMost(Duration.ofSeconds(30)).until(reads::hasQueuedThreads);
        assertThat(watched.current()).isEqualTo("old");
      } finally {
        reads.release();
      }
      await().atMost(Duration.ofSeconds(30)).until(watched::current, "new"::equals);
    }
  }

  @Test
  void aPipeIsReadOnce() throws Exception {
    Path pipe = directory.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    AtomicInteger reads = new AtomicInteger();
    try (WatchedFiles<Integer> watched =
        new WatchedFiles<>(List.of(pipe), reads::incrementAndGet)) {
      watched.readAgain();
      assertThat(watched.current()).isOne();
    }
  }
}
