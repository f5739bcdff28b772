package io.registrar.campaign.ioerrors;

/**
 * What became of a case.
 *
 * @param violations how it broke the rule; empty if it did not
 */
record Verdict(Case tried, Outcome outcome, int failedCalls, String violations) {
  /** What the master did after the fault. */
  enum Outcome {
    /** The call was not made in this life. */
    NOT_REACHED,
    WORKS,
    ENDED,
    /** The fault struck while it closed. */
    CLOSED,
    STUCK,
    /** It was only late, or lost its lease, and the machine was overloaded. */
    TOO_BUSY
  }

  static Verdict parse(String line) {
    String[] parts = line.split("[|]", 4);
    return new Verdict(
        Case.parse(parts[0]), Outcome.valueOf(parts[1]), Integer.parseInt(parts[2]), parts[3]);
  }

  String line() {
    return tried + "|" + outcome + "|" + failedCalls + "|" + violations.replace('\n', ' ');
  }

  boolean breaksTheRule() {
    return !violations.isEmpty();
  }

  @Override
  public String toString() {
    return tried
        + " is "
        + outcome
        + ": "
        + violations
        + "\n  To replay it: bin/test cluster-tests/campaign IoErrorsTest -Dio.case='"
        + tried
        + "'";
  }
}
