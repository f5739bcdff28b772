package io.registrar.campaign;

import io.registrar.campaign.check.Violation;
import io.registrar.cli.InProcess;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Optional;

/** Runs {@code registrar}, and notes what it said. */
final class Command {
  private Command() {}

  /** Returns its output if it succeeded. Status 1 or 2 is a fault of the command or its caller. */
  static Optional<String> run(Schedule schedule, String... arguments) {
    String command = "registrar " + String.join(" ", arguments);
    schedule.note(command);
    StringWriter text = new StringWriter();
    int status = InProcess.run(new PrintWriter(text, true), arguments);
    schedule.note(
        "registrar "
            + arguments[0]
            + " exits with "
            + status
            + ": "
            + text.toString().strip().replaceAll("\\s+", " "));
    if (status == 1 || status == 2) {
      throw new Violation(command + " exits with " + status, text);
    }
    return status == 0 ? Optional.of(text.toString()) : Optional.empty();
  }
}
