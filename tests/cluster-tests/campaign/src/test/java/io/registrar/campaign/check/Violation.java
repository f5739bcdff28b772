package io.registrar.campaign.check;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A broken rule, with the few facts that contradict each other. */
public final class Violation extends AssertionError {
  private static final long serialVersionUID = 1L;

  public Violation(String rule, Object... facts) {
    super(rule + Stream.of(facts).map(fact -> "\n  " + fact).collect(Collectors.joining()));
  }
}
