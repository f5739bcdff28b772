package io.registrar.internal.base.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.CapturedLog;
import io.registrar.fixture.disk.AsOnWindows;
import io.registrar.fixture.disk.WatchedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
@ExtendWith(AsOnWindows.class)
class DenialsTest {
  @TempDir private Path directory;
  private final AtomicInteger attempts = new AtomicInteger();
  private WatchedDisk disk;
  private Path file;

  @BeforeEach
  void aFile() throws IOException {
    disk = new WatchedDisk(directory);
    file = Files.writeString(disk.root().resolve("held"), "old");
  }

  @Test
  void aReplacementOutlastsADenialAndNamesTheFileOnce() throws IOException {
    denyTwice(new AccessDeniedException(file.toString()));
    try (CapturedLog log = new CapturedLog(Denials.class.getName())) {
      replace();
      assertThat(log.lines()).singleElement().asString().contains(file.toString());
    }
    assertThat(Files.readString(file)).isEqualTo("n");
  }

  @Test
  void aBackupOutlastsADenialInAnyLanguage() throws IOException {
    denyTwice(new FileSystemException(file.toString(), null, "Der Prozess kann nicht zugreifen"));
    try (PendingFile pending = PendingFile.of(file)) {
      pending.out().write('n');
      pending.publish();
    }
    assertThat(Files.readString(file)).isEqualTo("n");
  }

  @Test
  void otherSystemsFailAtOnce() {
    System.setProperty("os.name", "Linux");
    IOException denial = new AccessDeniedException(file.toString());
    denyTwice(denial);
    assertThatThrownBy(this::replace).isSameAs(denial);
  }

  @Test
  void otherFailuresAreNotRetried() {
    for (IOException failure :
        List.of(
            new IOException("Input/output error"),
            new DirectoryNotEmptyException(file.toString()),
            new FileSystemException(file + ".never-made", null, "There is not enough space"))) {
      denyTwice(failure);
      assertThatThrownBy(this::replace).isSameAs(failure);
    }
  }

  @Test
  void anInterruptEndsTheWaitAndIsKept() {
    Denials.Change<Path> denied =
        () -> {
          attempts.incrementAndGet();
          Thread.currentThread().interrupt();
          throw new AccessDeniedException(file.toString());
        };
    assertThatThrownBy(() -> Denials.RETRY.during(file, denied))
        .hasMessageContainingAll(file.toString(), "access denied", "virus scanner");
    assertThat(Thread.interrupted()).isTrue();
    assertThat(attempts).hasValue(1);
  }

  private void replace() throws IOException {
    SyncedFiles.replace(file, file.resolveSibling("held.new"), ByteBuffer.wrap(new byte[] {'n'}));
  }

  private void denyTwice(IOException denial) {
    attempts.set(0);
    disk.inject(
        step -> {
          if (step.startsWith("rename") && attempts.incrementAndGet() <= 2) {
            throw denial;
          }
        });
  }
}
