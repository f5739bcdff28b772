package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.release.PromisedLines;
import io.registrar.spi.StorageCatalog;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** {@code registrar} has the verbs and options that it had, and ends with the same statuses. */
class PromisedVerbsTest {
  @Test
  void verbsAndOptions() throws IOException {
    Set<String> today = new TreeSet<>();
    collect("registrar", RegistrarCommand.with(StorageCatalog.discover()), today);
    PromisedLines.check("verbs", today);
  }

  private static void collect(String name, CommandLine command, Set<String> found) {
    found.add(name);
    command
        .getCommandSpec()
        .options()
        .forEach(option -> List.of(option.names()).forEach(it -> found.add(name + " " + it)));
    command
        .getCommandSpec()
        .positionalParameters()
        .forEach(operand -> found.add(name + " <" + operand.index() + ">"));
    command.getSubcommands().forEach((verb, line) -> collect(name + " " + verb, line, found));
  }

  @Test
  void exitStatuses() {
    assertThat(
            List.of(ExitStatus.FAULT, ExitStatus.USAGE, ExitStatus.CANNOT_RUN, ExitStatus.NOT_KEPT))
        .extracting(ExitStatus::status)
        .containsExactly(1, 2, 3, 4);
  }
}
