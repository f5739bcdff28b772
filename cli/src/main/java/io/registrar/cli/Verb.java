package io.registrar.cli;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** [Internal] What every verb has: its picocli model, its streams and its usage errors. */
public abstract class Verb implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  /** The picocli model of this verb. */
  public final CommandSpec spec() {
    return spec;
  }

  /** Builds the model early, for a constructor that adds the storages' options. Call it once. */
  protected final CommandSpec buildSpec() {
    spec = CommandSpec.forAnnotatedObject(this);
    return spec;
  }

  protected final CommandLine commandLine() {
    return spec.commandLine();
  }

  /** A usage error of this verb. */
  protected final ParameterException misused(String why) {
    return new ParameterException(commandLine(), why);
  }

  /** Standard output, for results. */
  public final PrintWriter out() {
    return commandLine().getOut();
  }

  /** Standard error, for progress and errors. */
  protected final PrintWriter err() {
    return commandLine().getErr();
  }
}
