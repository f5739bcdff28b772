package io.registrar.tck.history;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a history shows to be wrong.
 *
 * @param rule the check that found it, H1 to H11
 * @param what the versions and keys concerned, in readable form
 * @param call the call that was told something wrong; none if only the last state shows it
 */
record Violation(String rule, String what, @Nullable Call call) {
  /** Later violations mostly follow from the first. */
  static final Comparator<Violation> EARLIEST_FIRST =
      Comparator.comparingLong(it -> it.call == null ? Call.NEVER : it.call.completed());

  /** The rules of the contract that the check stands for, the most likely first. */
  String contractRules() {
    return switch (rule) {
      case "H1", "H5" -> "2.3, 2.1";
      case "H2" -> "2.2, 2.3, 5.2";
      case "H3" -> "5.1, 5.2";
      case "H4" -> "5.3";
      case "H6", "H7", "H10" -> ofWhatWasShown();
      case "H8" -> "3.4";
      case "H9" -> ofTheFence();
      default -> "5.4";
    };
  }

  /** The rules for the first violation. If wrong records stay wrong, a commit is to blame. */
  static String contractRules(List<Violation> all) {
    Violation first = all.get(0);
    boolean lasting = all.stream().anyMatch(it -> it.rule.equals("H10") && it.call == null);
    boolean symptom = lasting && first.rule.equals("H10") && first.call != null;
    return (symptom ? "2.1, " : "") + first.contractRules();
  }

  private String ofWhatWasShown() {
    if (call instanceof Call.Acquired) {
      return "4.1";
    } else if (call instanceof Call.Step step) {
      return step.kind().rules();
    }
    return call == null || call instanceof Call.Commit ? "2.1" : "4.2";
  }

  private String ofTheFence() {
    if (call instanceof Call.Confirm) {
      return "3.5";
    }
    return call instanceof Call.Commit ? "3.2, 4.1" : "3.1, 3.4";
  }

  @Override
  public String toString() {
    return rule + ": " + what + (call == null ? "" : ": " + call);
  }
}
