package io.registrar.internal.base.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchedFilesTest {
  @TempDir private Path directory;

  @Test
  @Tag("slow")
  void reloadingGoesOnAfterAnError() throws Exception {
    Path file = Files.writeString(directory.resolve("credentials"), "old");
    AtomicInteger reads = new AtomicInteger();
    WatchedFiles.Reader<String> reader =
        () -> {
          if (reads.incrementAndGet() == 2) {
            throw new StackOverflowError();
          }
          return Files.readString(file);
        };
    try (WatchedFiles<String> watched = new WatchedFiles<>(List.of(file), reader)) {
      Files.writeString(file, "newer");
      await().atMost(Duration.ofSeconds(20)).until(watched::current, "newer"::equals);
    }
  }

  @Test
  @Tag("slow")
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

  /** A new secret is as long as the one that it revokes, and a copy may keep the time. */
  @Test
  @Tag("slow")
  void eachSignOfAChangeIsEnoughAlone() throws Exception {
    Path steady = Files.createFile(directory.resolve("steady"));
    try (var byTime = watch(steady, "time");
        var bySize = watch(steady, "size");
        var byKey = watch(steady, "key")) {
      Files.writeString(directory.resolve("time"), "new");
      write("size", "newer");
      Files.move(write("next", "new"), directory.resolve("key"), StandardCopyOption.ATOMIC_MOVE);

      await()
          .atMost(Duration.ofSeconds(30))
          .untilAsserted(
              () ->
                  assertThat(List.of(byTime.current(), bySize.current(), byKey.current()))
                      .containsExactly("new", "newer", "new"));
    }
  }

  @Test
  void readingAgainNeedsNoSignAndKeepsWhatItHasIfTheFileIsGone() throws Exception {
    try (var watched = watch(Files.createFile(directory.resolve("steady")), "file")) {
      write("file", "new");
      watched.readAgain();
      assertThat(watched.current()).isEqualTo("new");

      Files.delete(directory.resolve("file"));
      watched.readAgain();
      assertThat(watched.current()).isEqualTo("new");
    }
  }

  private WatchedFiles<String> watch(Path first, String name) throws IOException {
    Path file = write(name, "old");
    return new WatchedFiles<>(List.of(first, file), () -> Files.readString(file));
  }

  private Path write(String name, String text) throws IOException {
    Path file = Files.writeString(directory.resolve(name), text);
    return Files.setLastModifiedTime(file, FileTime.fromMillis(0));
  }
}
