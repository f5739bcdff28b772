package io.registrar.tck.history;

import java.util.List;
import java.util.Optional;

/** [Internal] A failure that knows its rule, which need not be that of the test that found it. */
public final class Finding extends AssertionError {
  private static final long serialVersionUID = 1L;

  private final String rules;
  private final String what;

  /**
   * Names a failure.
   *
   * @param rules their numbers with ", " between them, the most likely first
   */
  public Finding(String rules, String what) {
    super("rule " + rules + ": " + what);
    this.rules = rules;
    this.what = what;
  }

  /** The outermost finding among a failure and its causes. */
  public static Optional<Finding> in(Throwable failure) {
    return Thrown.chain(failure)
        .filter(Finding.class::isInstance)
        .map(Finding.class::cast)
        .findFirst();
  }

  public List<String> rules() {
    return List.of(rules.split(", "));
  }

  /** Returns a copy of this finding that is attributed to another rule. */
  public Finding of(String rule) {
    Finding other = new Finding(rule, what);
    // As a cause, the backend's exception could make the failure look like one of load.
    Optional.ofNullable(getCause()).ifPresent(other::addSuppressed);
    return other;
  }
}
