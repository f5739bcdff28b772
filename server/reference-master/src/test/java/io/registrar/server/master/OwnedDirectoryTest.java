package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.registrar.fixture.disk.WatchedDisk;
import io.registrar.server.master.flag.WorkDirectory;
import io.registrar.tck.fault.ChildJvm;
import java.nio.file.Path;
import java.time.Duration;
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
          .containsSubsequence("give another directory", "stop it")
          .contains(String.valueOf(ProcessHandle.current().pid()));
    }
  }

  @Test
  void aNewDirectoryIsOnDisk() throws Exception {
    WatchedDisk disk = new WatchedDisk(directory);

    take(disk.root().resolve("work")).close();

    assertThat(disk.steps()).containsSubsequence("create work", "sync .");
  }

  private String takenByAnotherProcess() throws Exception {
    try (var other = ChildJvm.start(Attempt.class, Duration.ofMinutes(2), directory.toString())) {
      other.awaitExit();
      return String.join("\n", other.drain());
    }
  }
}
