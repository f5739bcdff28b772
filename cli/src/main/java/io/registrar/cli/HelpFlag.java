package io.registrar.cli;

import picocli.CommandLine.Option;

/** [Internal] {@code --help}, as a mixin for a verb that is in no {@link VerbGroup}. */
public final class HelpFlag {
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Shows this help and exits.")
  private boolean help;

  public HelpFlag() {}
}
