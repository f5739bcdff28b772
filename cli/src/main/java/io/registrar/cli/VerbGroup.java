package io.registrar.cli;

import picocli.CommandLine.ParameterException;

/**
 * [Internal] A group of related verbs, such as {@code registrar member}, that requires a
 * subcommand.
 */
public abstract class VerbGroup extends Verb {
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

  /** A usage error of one of its verbs. */
  protected final ParameterException misused(String verb, String why) {
    return new ParameterException(spec().subcommands().get(verb), why);
  }
}
