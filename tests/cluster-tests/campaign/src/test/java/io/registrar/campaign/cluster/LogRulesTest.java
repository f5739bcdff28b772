package io.registrar.campaign.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogRulesTest {
  @Test
  void aLineThatComesInTwoPartsIsFoundOnce(@TempDir Path home) throws IOException {
    Path log = home.resolve("master1.log");
    LogRules watch = new LogRules(log);
    assertThat(watch.look()).isEmpty();

    Files.writeString(log, "it leads\njava.lang.OutOfMe");
    assertThat(watch.look()).isEmpty();

    Files.writeString(log, "moryError: direct buffer memory\n", StandardOpenOption.APPEND);
    assertThat(watch.look()).get().asString().contains("direct buffer memory");
    assertThat(watch.look()).isEmpty();
  }

  @Test
  void aFloodOfLinesIsAViolation(@TempDir Path folder) throws IOException {
    Path log = Files.writeString(folder.resolve("flood.log"), "a line\n".repeat(600));
    LogRules rules = new LogRules(log);
    assertThat(rules.look()).isEmpty();
    Files.writeString(log, "one more\n", StandardOpenOption.APPEND);
    assertThat(rules.look()).get().asString().contains("601 lines in a minute");
  }
}
