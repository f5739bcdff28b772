package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code accept-system} refuses before it opens anything. */
class AcceptSystemCommandTest {
  private final Terminal terminal = new Terminal();

  @Test
  void itNeedsBothSystemsAndOneLocation() {
    assertThat(terminal.fail(ExitStatus.USAGE, "accept-system", "7", "--from=flags"))
        .contains("NEW");
    assertThat(terminal.fail(ExitStatus.USAGE, "accept-system", "7", "8")).contains("give either");
    assertThat(
            terminal.fail(
                ExitStatus.USAGE, "accept-system", "7", "8", "--from=flags", "--registry=jdbc"))
        .contains("give either");
  }

  @Test
  void anotherStorageIsNotOpened(@TempDir Path work) {
    assertThat(
            terminal.fail(
                ExitStatus.CANNOT_RUN,
                "accept-system",
                "7",
                "8",
                "--registry=leveldb",
                "--work_dir=" + work))
        .contains("only --registry=jdbc");
    assertThat(work).isEmptyDirectory();
  }
}
