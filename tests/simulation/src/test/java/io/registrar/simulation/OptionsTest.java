package io.registrar.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OptionsTest {
  @Test
  void aReplayKeepsWhatDecidesTheCourseOfASeed() {
    Options options =
        Options.parse(List.of("--twice", "5-9", "--log", "--faults=KILL,ROT", "--minutes=7"));

    assertThat(options.replay(6))
        .isEqualTo("bin/simulate 6 --trace --log --minutes=7 --faults=KILL,ROT");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x", "9-5", "1 2", "1 --fast", "1 --log=no", "1 --minutes=0"})
  void aBadCommandLineIsRefused(String line) {
    assertThatIllegalArgumentException().isThrownBy(() -> Options.parse(List.of(line.split(" "))));
  }
}
