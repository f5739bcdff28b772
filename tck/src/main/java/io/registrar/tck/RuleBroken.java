package io.registrar.tck;

import io.registrar.tck.history.Finding;
import java.util.Optional;

/**
 * [Internal] A storage has broken a rule: which one, what happened, what was expected, and where to
 * look.
 */
public final class RuleBroken extends AssertionError {
  private static final long serialVersionUID = 1L;

  private final String rule;

  RuleBroken(Rule rule, String test, String repeat, Throwable cause, Optional<String> because) {
    super(
        "rule "
            + broken(rule, cause)
            + " is broken ("
            + (broken(rule, cause).equals(rule.value()) ? "" : "found by ")
            + test
            + ")\n  expected: "
            + rule.expects()
            + "\n  happened: "
            + cause
            + because.map(text -> "\n  because:  " + text).orElse("")
            + "\n  look at:  "
            + because.map(text -> CommitTrail.lookAt(text) + "; else: ").orElse("")
            + rule.lookAt()
            + "\n  repeat:   "
            + repeat,
        cause);
    this.rule = broken(rule, cause);
  }

  /**
   * A generated trial is judged by all rules, so it may show another than its test is named for.
   */
  private static String broken(Rule tested, Throwable cause) {
    return Finding.in(cause)
        .map(Finding::rules)
        .filter(
            rules -> !rules.contains(tested.value()) && !tested.value().equals(HistoryRules.NUMBER))
        .map(rules -> rules.get(0))
        .orElse(tested.value());
  }

  /** The number of the rule in the storage contract. */
  public String rule() {
    return rule;
  }
}
