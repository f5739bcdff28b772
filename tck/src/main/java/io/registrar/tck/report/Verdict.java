package io.registrar.tck.report;

/**
 * [Internal] How a test of the kit ended; of a rule's several tests, the latest in this order
 * counts.
 */
public enum Verdict {
  /** The storage does not declare what it needs, or offers no such fault. */
  NOT_APPLICABLE("not applicable"),
  KEPT("kept"),
  /** By the backend's exclusions file. */
  EXCLUDED("excluded"),
  /** The run was of some tests only, ended before this one, or the machine was too busy for it. */
  NOT_RUN("not run"),
  BROKEN("broken");

  private final String words;

  Verdict(String words) {
    this.words = words;
  }

  /** The verdict as shown in reports. */
  public String words() {
    return words;
  }

  /** Whether this verdict takes precedence over the other for the same rule. */
  public boolean countsBefore(Verdict other) {
    return compareTo(other) > 0;
  }
}
