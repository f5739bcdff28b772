package io.registrar.cli;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/**
 * [Internal] A group of related verbs, such as {@code registrar member}, that requires a
 * subcommand.
 */
public abstract class VerbGroup implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Shows this help and exits.")
  private boolean help;

  private final String verbs;

  /**
   * @param verbs the verbs' names, joined for an error message
   */
  protected VerbGroup(String verbs) {
    this.verbs = verbs;
  }

  @Override
  public final Integer call() {
    throw misused("a verb is needed: " + verbs);
  }

  /** A usage error of the group itself. */
  protected final ParameterException misused(String why) {
    return new ParameterException(spec.commandLine(), why);
  }

  /** A usage error of one of its verbs. */
  protected final ParameterException misused(String verb, String why) {
    return new ParameterException(spec.subcommands().get(verb), why);
  }

  protected final CommandLine commandLine() {
    return spec.commandLine();
  }

  /** Standard output, for results. */
  protected final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  /** Standard error, for progress and errors. */
  protected final PrintWriter err() {
    return spec.commandLine().getErr();
  }
}
