package io.registrar.internal.base.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectorySyncTest {
  @TempDir private Path directory;

  @Test
  void onWindowsNoDirectoryIsOpened() {
    Path missing = directory.resolve("missing");
    assertThatThrownBy(() -> DirectorySync.sync(missing, "Linux")).isInstanceOf(IOException.class);
    assertThatCode(() -> DirectorySync.sync(missing, "Windows 11")).doesNotThrowAnyException();
  }

  @Test
  void missingParentsAreCreated() throws IOException {
    Path deep = directory.resolve("a/b/c");
    DirectorySync.make(deep);
    DirectorySync.make(deep);
    assertThat(deep).isDirectory();
  }

  @Test
  void aFileIsNoDirectory() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "x");
    assertThatThrownBy(() -> DirectorySync.make(file))
        .isInstanceOf(FileAlreadyExistsException.class);
  }
}
