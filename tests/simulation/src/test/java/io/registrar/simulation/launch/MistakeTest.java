package io.registrar.simulation.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class MistakeTest {
  private static final Path CHECKOUT = Path.of("../..");

  /** So that a change of such a line fails at once, and not at the next release. */
  @Test
  void eachHasItsPlaceInTheProduct() throws IOException {
    String sources = String.join("", Mistake.sources(CHECKOUT).values());

    assertThat(Mistake.all(CHECKOUT))
        .extracting(Mistake::name)
        .isNotEmpty()
        .doesNotHaveDuplicates()
        .allMatch(name -> sources.contains('"' + name + "\".equals("));
  }
}
