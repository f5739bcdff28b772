package io.registrar.example.mvstore;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ReplacedFileTest {
  @Test
  @Timeout(60)
  @DisabledOnOs(OS.WINDOWS)
  void anExactCopyIsNoticedButNewRightsAreNot(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("own.mv");
    Path copy = directory.resolve("copy");
    try (MvStoreStorage storage = new MvStoreStorage(file)) {
      Files.setPosixFilePermissions(file, Files.getPosixFilePermissions(file));
      assertEquals(Optional.empty(), storage.deletedFile());

      do { // until the file system's clock has moved on
        Files.copy(file, copy, COPY_ATTRIBUTES, REPLACE_EXISTING);
      } while (changed(copy).equals(changed(file)));
      Files.move(copy, file, REPLACE_EXISTING);

      assertEquals(Optional.of(file), storage.deletedFile());
    }
  }

  private static Object changed(Path file) throws Exception {
    return Files.getAttribute(file, "unix:ctime");
  }
}
