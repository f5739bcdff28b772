package io.registrar.log.internal.storage;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.disk.WatchedDisk;
import io.registrar.internal.base.disk.OwnerFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The system's words for a failed call come with the file. */
class NamedErrorsTest {
  private static final String CAUSE = "No space left on device";

  @TempDir private Path root;

  @Test
  void aFailedWriteOrSyncNamesItsFile() throws Exception {
    WatchedDisk disk = new WatchedDisk(root);
    Directory directory = new NioDirectory(disk.root());
    try (SegmentFile file = directory.create("a.new")) {
      directory.rename("a.new", "a");
      disk.inject(
          step -> {
            throw new IOException(CAUSE);
          });
      String named = directory.path("a") + ": " + CAUSE;
      assertThatThrownBy(() -> file.write(ByteBuffer.allocate(1), 0)).hasMessage(named);
      assertThatThrownBy(file::sync).hasMessage(named);
      assertThatThrownBy(directory::sync).hasMessage(disk.root() + ": " + CAUSE);
      assertThatThrownBy(() -> OwnerFile.take(directory.path("a"), "me")).hasMessage(named);
    }
  }

  @Test
  void aFailedReadNamesItsFile() throws Exception {
    Path unreadable = Files.createDirectory(root.resolve("a"));
    assertThatThrownBy(
            () -> {
              try (SegmentFile file = new NioDirectory(root).openToRead("a")) {
                file.read(ByteBuffer.allocate(1), 0);
              }
            })
        .hasMessageContaining(unreadable.toString());
  }
}
