package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@DisabledOnOs(OS.WINDOWS)
@Isolated("replaces standard input and the temporary directory")
class PipedRestoreTest {
  private final Terminal terminal = new Terminal();
  @TempDir private Path directory;

  @Test
  void theCopyOfTheStreamIsForItsOwnerOnly() throws Exception {
    Path old = Files.createDirectory(directory.resolve("old"));
    Path file = directory.resolve("backup");
    LevelDbMaster.admits(old, "a1");
    terminal.succeed(
        "snapshot", "save", file.toString(), "--registry=leveldb", "--work_dir=" + old);
    Path temporary = Files.createDirectory(directory.resolve("temporary"));

    InputStream input = System.in;
    String usual = System.setProperty("java.io.tmpdir", temporary.toString());
    try {
      System.setIn(new ByteArrayInputStream(Files.readAllBytes(file)));
      terminal.succeed(
          "snapshot",
          "restore",
          "-",
          "--registry_name=registry",
          "--registry=leveldb",
          "--work_dir=" + directory.resolve("new"));
    } finally {
      System.setIn(input);
      System.setProperty("java.io.tmpdir", usual);
    }

    // The copy stays until the JVM ends.
    String[] copies = temporary.toFile().list((parent, name) -> name.endsWith(".snapshot"));
    assertThat(copies).hasSize(1);
    assertThat(Files.getPosixFilePermissions(temporary.resolve(copies[0])))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }
}
