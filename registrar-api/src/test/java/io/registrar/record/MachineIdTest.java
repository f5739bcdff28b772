package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineIdTest {
  @ParameterizedTest
  @CsvSource({
    "Host-1, host-1",
    "10.0.0.1, 10.0.0.1",
    "FD00::1, fd00:0:0:0:0:0:0:1",
    "[fd00::1], fd00:0:0:0:0:0:0:1",
    "::ffff:10.0.0.1, 10.0.0.1"
  })
  void aNameHasOneSpelling(String given, String expected) {
    assertThat(MachineId.nameOf(given)).isEqualTo(expected);
  }

  /** In a process of its own, whose only name service is a file. */
  @Test
  @Timeout(120)
  void aNameWithAColonIsNotResolved(@TempDir Path directory) throws Exception {
    Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.9 host:5051\n");
    Process child =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djdk.net.hosts.file=" + hosts,
                "-cp",
                System.getProperty("java.class.path"),
                MachineIdTest.class.getName(),
                "host:5051")
            .start();

    assertThat(new String(child.getInputStream().readAllBytes(), UTF_8)).isEqualTo("host:5051");
    assertThat(child.waitFor()).isZero();
  }

  public static void main(String[] arguments) {
    System.out.print(MachineId.nameOf(arguments[0]));
  }
}
