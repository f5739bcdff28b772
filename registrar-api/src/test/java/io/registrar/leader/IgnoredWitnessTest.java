package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.CapturedLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an elector on {@code in_memory} says about the witnesses in its work directory. */
class IgnoredWitnessTest {
  @TempDir Path work;

  @Test
  void theRegistrysOwnWitnessIsNamedOnceAndLeftAlone() throws Exception {
    Path witness = Files.writeString(work.resolve("shop.witness"), "unread");

    assertThat(logOfLeading("shop"))
        .singleElement()
        .asString()
        .contains("WARN", "in_memory", witness.toString());
    assertThat(witness).hasContent("unread");
  }

  @Test
  void aFreshDirectoryAndAnotherRegistrysWitnessAreNoNews() throws Exception {
    assertThat(logOfLeading("cache")).isEmpty();
    Files.writeString(work.resolve("registry.witness"), "unread");
    assertThat(logOfLeading("cache")).isEmpty();
  }

  private List<String> logOfLeading(String name) throws Exception {
    try (var log = new CapturedLog(ElectorBuilder.class.getName());
        var elector = LeaderElector.on("in_memory", work, Map.of()).name(name).start()) {
      elector.awaitLead(Duration.ofMinutes(1));
      assertThat(elector.warnings().toString()).doesNotContain("in_memory");
      return log.lines();
    }
  }
}
