package io.registrar.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.disk.WatchedDisk;
import io.registrar.internal.base.disk.OwnerOnly;
import io.registrar.internal.base.disk.PendingFile;
import io.registrar.internal.base.disk.SyncedFiles;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each shared way to make a file or a directory syncs the content, and after it the name. */
class SyncsTest {
  @TempDir private Path directory;

  static Stream<Named<ThrowingConsumer<Path>>> ways() {
    return Stream.of(
        Named.of("directories", path -> DurableNames.make(path.resolve("b/c"))),
        Named.of("private directories", path -> OwnerOnly.makeDirectory(path.resolve("b/c"))),
        Named.of(
            "a pending file",
            path -> {
              try (PendingFile file = PendingFile.of(path)) {
                file.out().write(1);
                file.publish();
              }
              assertThat(Files.size(path)).isOne();
            }),
        Named.of(
            "a replaced file",
            path -> {
              SyncedFiles.replace(path, path.resolveSibling("next"), ByteBuffer.allocate(1));
              DurableNames.sync(path.getParent());
            }),
        Named.of(
            "a written file",
            path -> {
              SyncedFiles.sync(Files.writeString(path, "text"));
              DurableNames.sync(path.getParent());
            }));
  }

  @ParameterizedTest
  @MethodSource("ways")
  void nothingIsLeftAtRisk(ThrowingConsumer<Path> way) throws Throwable {
    WatchedDisk disk = new WatchedDisk(directory);

    way.accept(disk.root().resolve("a"));

    assertThat(disk.steps()).containsAnyOf("create a", "rename to a");
    assertThat(disk.atRisk()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("ways")
  void everyFailureIsReported(ThrowingConsumer<Path> way) throws Throwable {
    assertThat(
            WatchedDisk.unreportedFailures(directory, disk -> way.accept(disk.root().resolve("a"))))
        .isEmpty();
  }

  @Test
  void aReplacedFileIsNeverMissingAndKeepsNothingOfAnEarlierAttempt() throws IOException {
    Files.writeString(directory.resolve("a"), "old");
    Files.writeString(directory.resolve("next"), "left by a crash");
    WatchedDisk disk = new WatchedDisk(directory);
    Path file = disk.root().resolve("a");
    SyncedFiles.replace(file, file.resolveSibling("next"), ByteBuffer.allocate(2));
    assertThat(Files.size(file)).isEqualTo(2);
    try (PendingFile pending = PendingFile.of(file)) {
      pending.publish();
    }
    assertThat(disk.atRisk()).isEmpty();
  }

  @Test
  void theNameThatALinkLeadsToIsSynced() throws IOException {
    Path target = Files.createDirectory(directory.resolve("elsewhere")).resolve("a");
    Files.createSymbolicLink(directory.resolve("link"), target);
    WatchedDisk disk = new WatchedDisk(directory);
    try (PendingFile pending = PendingFile.of(disk.root().resolve("link"))) {
      pending.publish();
    }
    assertThat(disk.steps()).endsWith("rename to elsewhere/a", "sync elsewhere");
  }

  @Test
  void withoutSyncsEachRiskIsSeen() throws IOException {
    WatchedDisk disk = new WatchedDisk(directory);

    Files.move(Files.writeString(disk.root().resolve("a"), "text"), disk.root().resolve("b"));
    Files.writeString(disk.root().resolve("b"), "more");

    assertThat(disk.atRisk()).containsExactly("content of b", "name of b", "early rename of a");
  }

  @Test
  @Tag("slow")
  @EnabledOnOs(OS.LINUX)
  void aFileBehindADescriptorIsSynced() throws IOException {
    Path file = directory.toRealPath().resolve("redirected");
    Path events = directory.resolve("events.jfr");
    try (OutputStream open = Files.newOutputStream(file);
        Recording recording = new Recording()) {
      Path descriptor = descriptorOf(file);
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      try (PendingFile pending = PendingFile.of(descriptor)) {
        pending.out().write(1);
        pending.publish();
      }
      recording.dump(events);

      assertThat(RecordingFile.readAllEvents(events))
          .extracting(event -> event.getString("path"))
          .contains(descriptor.toString());
    }
  }

  private static Path descriptorOf(Path file) throws IOException {
    for (File descriptor : new File("/proc/self/fd").listFiles()) {
      if (descriptor.getCanonicalFile().equals(file.toFile())) {
        return descriptor.toPath();
      }
    }
    throw new AssertionError(file + " is not open");
  }
}
