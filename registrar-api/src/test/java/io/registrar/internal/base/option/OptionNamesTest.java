package io.registrar.internal.base.option;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.OptionSpelling;
import org.junit.jupiter.api.Test;

class OptionNamesTest {
  @Test
  void aMessageSpellsItsOptionsAndLeavesItsValuesAsTheyAre() {
    String message =
        OptionNames.spell(OptionSpelling.FLAGS, "{zk}={} needs {log_quorum}={}", "{zk}$1\\", 2);

    assertThat(message).isEqualTo("--zk={zk}$1\\ needs --log_quorum=2");
  }
}
