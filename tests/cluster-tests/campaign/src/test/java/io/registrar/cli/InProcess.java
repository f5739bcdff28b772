package io.registrar.cli;

import java.io.PrintWriter;

/**
 * The {@code registrar} command without a JVM of its own, whose start would outlast most faults.
 */
public final class InProcess {
  private InProcess() {}

  /** Returns the exit status. */
  public static int run(PrintWriter out, String... arguments) {
    return Main.run(out, out, arguments);
  }
}
