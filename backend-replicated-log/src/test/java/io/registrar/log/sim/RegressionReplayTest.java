package io.registrar.log.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays the shrunk failures that campaigns have found. Each was fixed in the protocol or, if it
 * exceeded the fault model, in the simulator.
 */
@Tag("slow")
class RegressionReplayTest {
  static List<Path> replays() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/replays"))) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("replays")
  void breaksNothing(Path replay) throws IOException {
    assertThat(Replay.parse(Files.readAllLines(replay)).run(0).violation()).isEmpty();
  }
}
