package io.registrar.cli;

/** [Internal] The command's exit statuses. {@code --help} prints this list. */
public enum ExitStatus {
  /** The command succeeded, or printed its help. */
  OK(0, "success"),
  /** A fault in the program, which should be reported. */
  FAULT(1, "internal error; please report it"),
  /** The command line is wrong. */
  USAGE(2, "invalid command line"),
  /** The command could not do its work, so it has no result. */
  CANNOT_RUN(3, "a master, storage or file was refused or unreachable"),
  /** The command ran, and its result is negative. */
  NOT_KEPT(4, "a check found a problem");

  private final int status;
  private final String meaning;

  ExitStatus(int status, String meaning) {
    this.status = status;
    this.meaning = meaning;
  }

  /** The exit status of the process. */
  public int status() {
    return status;
  }

  String meaning() {
    return meaning;
  }
}
