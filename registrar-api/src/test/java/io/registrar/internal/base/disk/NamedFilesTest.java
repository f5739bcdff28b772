package io.registrar.internal.base.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;

import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class NamedFilesTest {
  @TempDir private Path directory;
  private int syncs;

  @Test
  void aDirectoryThatCannotBeSyncedTakesTheFile() throws IOException {
    replace(0, "Invalid argument");
    assertThat(directory.resolve("file")).hasContent("new");
  }

  @Test
  void aBrokenDiskKeepsTheOldFile() {
    assertThatThrownBy(() -> replace(0, "Input/output error"))
        .isExactlyInstanceOf(IOException.class);
    assertThat(directory.resolve("file")).hasContent("old");
  }

  /** Differs from the test above only under a locale such as {@code LC_ALL=de_DE.UTF-8}. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void aBrokenDiskIsRecognizedInTheSystemsLanguage() {
    String words =
        catchIOException(() -> Files.readAllBytes(Path.of("/proc/self/mem"))).getMessage();
    assertThatThrownBy(() -> replace(0, words)).hasMessage(words);
    assertThat(directory.resolve("file")).hasContent("old");
  }

  @Test
  void aFailureAfterTheRenameSaysThatTheFileIsWritten() {
    assertThatThrownBy(() -> replace(1, "Input/output error"))
        .isInstanceOf(SyncFailedException.class)
        .hasMessageContaining("is written");
    assertThat(directory.resolve("file")).hasContent("new");
  }

  private void replace(int goodSyncs, String error) throws IOException {
    NamedFiles.replace(
        Files.writeString(directory.resolve("next"), "new"),
        Files.writeString(directory.resolve("file"), "old"),
        synced -> {
          if (syncs++ >= goodSyncs) {
            throw new IOException(error);
          }
        });
  }
}
