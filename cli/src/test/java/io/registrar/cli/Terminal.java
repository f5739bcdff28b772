package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;

/** Where a test types commands, and reads what they print. */
final class Terminal {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  /** Runs a command; answers its exit status. */
  int run(String... arguments) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    return Main.run(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
  }

  /** Runs a command that must succeed; answers what it printed. */
  String succeed(String... arguments) {
    assertThat(run(arguments)).as("%s: %s", Arrays.toString(arguments), err).isZero();
    return out();
  }

  /** Runs a command that must end like this; answers what it said. */
  String fail(ExitStatus status, String... arguments) {
    assertThat(run(arguments))
        .as("%s: %s", Arrays.toString(arguments), out)
        .isEqualTo(status.status());
    return err.toString();
  }

  String err() {
    return err.toString();
  }

  String out() {
    return out.toString();
  }
}
