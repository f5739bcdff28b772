package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.process.Command;
import io.registrar.fixture.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs commands as if they were pasted: one that fails does not stop the next. */
final class OperatorShell {
  private final Path home;
  private final List<String> prelude = new ArrayList<>();

  OperatorShell(Path home) {
    this.home = home;
    prelude.add(
        "registrar() { '%s/bin/java' -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dlogback.statusListenerClass=%s -cp '%s' %s \"$@\"; }"
            .formatted(
                System.getProperty("java.home"),
                // Logback would tell standard output that this class path has several
                // configurations.
                "ch.qos.logback.core.status.NopStatusListener",
                System.getProperty("java.class.path"),
                io.registrar.cli.Main.class.getName()));
  }

  void set(String variable, String value) {
    prelude.add("export " + variable + "='" + value + "'");
  }

  String run(String script) throws IOException {
    return run(script, 0);
  }

  /** Returns what the script has printed. Its last command must end with this status. */
  String run(String script, int status) throws IOException {
    Path file =
        Files.writeString(home.resolve("step.sh"), String.join("\n", prelude) + "\n" + script);
    Command command = Command.of(List.of("bash", "-u", file.toString())).in(home);
    try (Program bash = new Program("step", command.patience(Duration.ofMinutes(6)))) {
      assertThat(bash.awaitExit()).as("%s%n%s", script, bash.text()).isEqualTo(status);
      return bash.text();
    }
  }
}
