package io.registrar.tck.network;

/** One item of each of the four lists. */
record Combination(SpiCall call, Exchange exchange, Fate fate, Meanwhile meanwhile) {
  /** The call without a fault. */
  static Combination unharmed(SpiCall call) {
    return new Combination(call, Exchange.NONE, Fate.REQUEST_WAITS, Meanwhile.NOTHING);
  }

  /** Whether it differs from every other combination in what it can show. */
  boolean makesSense() {
    // The end of every trial has a rival and a second try; only a held request tells them apart.
    boolean ordered = !meanwhile.followsTheCall() || fate.outlastsTheCall();
    boolean happens =
        meanwhile != Meanwhile.NOTHING || fate.harm != Fate.Harm.WAITS || fate.cutsOff();
    return ordered && happens && !(call.isOfAnElection() && meanwhile.commits());
  }

  /** Names the combination, and what it broke. */
  AssertionError failed(Throwable why, long seed) {
    String rule =
        why instanceof AssertionError ? why.getMessage() : "rule 7.3: a call ended in " + why;
    return new AssertionError(
        String.join(
            "\n    ",
            "a network fault (registrar.tck.seed=" + seed + ")",
            "call:      " + call,
            "exchange:  " + exchange,
            "fate:      " + (exchange.equals(Exchange.NONE) ? "none" : fate),
            "meanwhile: " + meanwhile,
            "broke:     " + rule),
        why);
  }
}
