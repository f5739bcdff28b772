package io.registrar.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Campaigns against mutants are rare, so this notices when the product has left one behind. */
@Tag("slow")
class MutantsApplyTest {
  @TempDir Path classes;

  @ParameterizedTest
  @MethodSource("io.registrar.campaign.Mutant#names")
  void theEditAppliesAndCompiles(String name) throws IOException {
    Mutant mutant = Mutant.named(name);

    mutant.compileInto(classes);

    assertThat(mutant.broken()).isNotEqualTo(mutant.right());
    assertThat(classes).isDirectoryRecursivelyContaining("glob:**.class");
  }

  @Test
  void anEditOfTextThatIsGoneIsRefused() throws IOException {
    Mutant any = Mutant.named(Mutant.names().get(0));
    Mutant stale = new Mutant("stale", any.engine(), any.file(), "no such line\n", "");

    assertThatThrownBy(() -> stale.compileInto(classes))
        .hasMessageContaining("update the mutant stale");
  }

  @Test
  void aPrefixOfSeveralNamesIsRefused() {
    assertThatThrownBy(() -> Mutant.named("L")).hasMessageContaining("exactly one");
  }
}
