package io.registrar.tck;

import io.registrar.tck.history.Finding;
import io.registrar.tck.history.Thrown;
import java.util.Optional;

/**
 * [Internal] A storage has broken a rule: which one, what happened, what was expected, and where to
 * look.
 *
 * @hidden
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
            + hint(rule, cause).expects()
            + "\n  happened: "
            + cause
            + Thrown.in(cause)
                .filter(text -> !cause.toString().contains(text))
                .map(text -> "\n  thrown:   " + text)
                .orElse("")
            + because.map(text -> "\n  because:  " + text).orElse("")
            + "\n  look at:  "
            + because.map(text -> CommitTrail.lookAt(text) + "; else: ").orElse("")
            + hint(rule, cause).lookAt()
            + "\n  repeat:   "
            + repeat,
        cause);
    this.rule = broken(rule, cause);
  }

  /**
   * Returns the broken rule. It may differ from the tested rule if a generated trial or a set-up
   * call failed.
   */
  private static String broken(Rule tested, Throwable cause) {
    return Finding.in(cause)
        .map(Finding::rules)
        .filter(
            rules -> !rules.contains(tested.value()) && !tested.value().equals(HistoryRules.NUMBER))
        .map(rules -> rules.get(0))
        .or(() -> FailedCall.inSetUp(tested, cause).map(call -> call.rule))
        .orElse(tested.value());
  }

  private static RuleHint hint(Rule tested, Throwable cause) {
    return FailedCall.inSetUp(tested, cause)
        .map(
            call ->
                new RuleHint(
                    call.expects,
                    call.method + "(), which threw this while the test was being set up"))
        .orElseGet(() -> RuleHint.of(broken(tested, cause), tested));
  }

  /** The number of the rule in the storage contract. */
  public String rule() {
    return rule;
  }
}
