package io.registrar.cli;

import java.io.PrintWriter;
import java.io.Writer;
import picocli.CommandLine;

/** One verb without the program around it. */
public final class SingleVerb {
  private SingleVerb() {}

  /** A failure prints its message, and becomes an exit status. */
  public static CommandLine of(Object verb, Writer out, Writer err) {
    return new CommandLine(verb)
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .setExecutionExceptionHandler(
            (e, line, parsed) -> {
              line.getErr().println(e.getMessage());
              return e instanceof CannotRunException
                  ? ExitStatus.CANNOT_RUN.status()
                  : ExitStatus.FAULT.status();
            });
  }
}
