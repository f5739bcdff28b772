package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command knows from a real master's answers that a change has nothing to do. */
@Tag("slow")
class RepeatedMemberChangeTest {
  @Test
  void aStepThatIsDoneSucceedsAndSaysSo(@TempDir Path directory) throws Exception {
    try (LogMasters masters = new LogMasters(directory)) {
      masters.first();

      assertThat(masters.command("add", "1@" + masters.address(1)))
          .contains("member 1 is already a voter at", "nothing had to be done");
      LogMasters.Result elsewhere = masters.tryCommand("add", "1@" + masters.address(2));
      assertThat(elsewhere.status()).isNotZero();
      assertThat(elsewhere.text())
          .containsSubsequence("member 1 is already a voter; choose another id", "remove it first");
      assertThat(masters.command("remove", "44"))
          .contains("there is no member 44")
          .doesNotContain("no longer a voter");
      assertThat(masters.voters()).containsExactly(1);
    }
  }
}
