package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two test JVMs unpack PostgreSQL at once on a machine that has never run the tests. */
class PostgresBinariesTest {
  @TempDir Path temporary;

  @Test
  void theSlowerOfTwoUsesTheProgramsOfTheFaster() throws IOException {
    Path home = temporary.resolve("home");
    PostgresBinaries.publish(unpacked("faster", "postgres"), home);
    Path slower = unpacked("slower", "postgres");

    PostgresBinaries.publish(slower, home);

    assertThat(home.resolve("bin/postgres")).hasContent("faster");
    assertThat(slower).doesNotExist();
  }

  @Test
  void aDirectoryWithoutTheServerIsNotTakenForIt() throws IOException {
    Path home = unpacked("home", "initdb");
    Path fresh = unpacked("fresh", "postgres");

    assertThatThrownBy(() -> PostgresBinaries.publish(fresh, home))
        .isInstanceOf(FileSystemException.class);
  }

  private Path unpacked(String name, String program) throws IOException {
    Path bin = Files.createDirectories(temporary.resolve(name).resolve("bin"));
    Files.writeString(bin.resolve(program), name);
    return temporary.resolve(name);
  }
}
