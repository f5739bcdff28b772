package io.registrar.tck.history;

/**
 * What a history shows to be wrong.
 *
 * @param rule the check that found it, H1 to H11
 * @param what the calls and versions concerned, in readable form
 */
record Violation(String rule, String what) {
  /** The rules of the contract that the check stands for. */
  String contractRules() {
    return switch (rule) {
      case "H1", "H5" -> "2.1, 2.3";
      case "H2" -> "2.2, 5.2";
      case "H3" -> "5.1, 5.2";
      case "H4" -> "5.3";
      case "H6", "H7" -> "4.1, 4.2";
      case "H8" -> "3.4";
      case "H9" -> "3.1, 3.2, 3.5, 4.1";
      case "H10" -> "2.1, 4.1 to 4.3, 9.1, 9.3";
      default -> "5.4";
    };
  }

  @Override
  public String toString() {
    return rule + ": " + what;
  }
}
