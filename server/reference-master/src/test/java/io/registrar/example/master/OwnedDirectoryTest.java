package io.registrar.example.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.registrar.example.master.flag.WorkDirectory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnedDirectoryTest {
  @TempDir private Path directory;

  /** Takes a directory in a process of its own, and says what came of it. */
  static final class Attempt {
    public static void main(String[] arguments) {
      try (OwnedDirectory taken = take(Path.of(arguments[0]))) {
        System.out.print("taken: " + taken.path());
      } catch (CannotStartException e) {
        System.out.print(e.getMessage());
      }
    }
  }

  private static OwnedDirectory take(Path directory) throws CannotStartException {
    return OwnedDirectory.take(new WorkDirectory.Given(directory));
  }

  @Test
  void aSecondMasterInThisProcessDoesNotLetOneOfAnotherProcessIn() throws Exception {
    try (OwnedDirectory held = take(directory)) {
      assertThatExceptionOfType(CannotStartException.class).isThrownBy(() -> take(directory));
      assertThat(takenByAnotherProcess())
          .contains(held.path() + " is in use by another master, process ")
          .contains(String.valueOf(ProcessHandle.current().pid()));
    }
  }

  private String takenByAnotherProcess() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Attempt.class.getName(),
                directory.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
      return said;
    } finally {
      process.destroyForcibly();
    }
  }
}
