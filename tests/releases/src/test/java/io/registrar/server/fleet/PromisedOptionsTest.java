package io.registrar.server.fleet;

import io.registrar.release.PromisedLines;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** {@code agent-fleet} takes the options that it took. */
class PromisedOptionsTest {
  @Test
  void options() throws IOException {
    Set<String> today = new TreeSet<>();
    new CommandLine(Main.class)
        .getCommandSpec()
        .options()
        .forEach(option -> today.addAll(List.of(option.names())));
    PromisedLines.check("fleet", today);
  }
}
