package io.registrar.tck.network;

import io.registrar.spi.DamagedException;
import io.registrar.tck.history.Finding;
import java.util.List;

/** One item of each of the five lists. */
record Combination(
    SpiCall call, Situation situation, Exchange exchange, Fate fate, Meanwhile meanwhile) {
  /** What the model concludes from a registry that has been set back, or fenced by nobody. */
  private static final List<String> SYMPTOMS =
      List.of("2.1", "2.2", "2.3", "3.1", "3.4", "4.1", "4.2");

  /** The call without a fault. */
  static Combination unharmed(SpiCall call, Situation situation) {
    return new Combination(call, situation, Exchange.NONE, Fate.REQUEST_WAITS, Meanwhile.NOTHING);
  }

  /** Whether it differs from every other combination in what it can show. */
  boolean makesSense() {
    // The end of every trial has a rival and a second try; only a held request tells them apart.
    boolean ordered = !meanwhile.followsTheCall() || fate.outlastsTheCall();
    boolean happens =
        meanwhile != Meanwhile.NOTHING || fate.harm != Fate.Harm.WAITS || fate.cutsOff();
    boolean possible =
        !(call.isOfAnElection() && meanwhile.commits())
            && !(call == SpiCall.OPEN && meanwhile == Meanwhile.CLOSED)
            && !(situation == Situation.NEVER_OPENED && meanwhile == Meanwhile.HOLDER_COMMITS)
            && (!exchange.equals(Exchange.BETWEEN) || fate == Fate.REPLY_LOST_IN_AN_OUTAGE);
    return ordered && happens && possible;
  }

  /** Names the combination, and what it broke. */
  AssertionError failed(Throwable why, long seed) {
    Throwable cause = blamed(why);
    return new AssertionError(
        String.join(
            "\n    ",
            "a network fault (registrar.tck.seed=" + seed + ")",
            "call:      " + call,
            "state:     " + situation,
            "exchange:  " + exchange,
            "fate:      " + (exchange.equals(Exchange.NONE) ? "none" : fate),
            "meanwhile: " + meanwhile,
            "broke:     " + cause.getMessage()),
        cause);
  }

  private Throwable blamed(Throwable why) {
    if (!(why instanceof AssertionError)) {
      return new Finding("7.3", "a call ended in " + why).initCause(why);
    }
    if (!(why instanceof Finding finding) || !isASymptom(finding)) {
      return why;
    }
    if (call == SpiCall.OPEN || call == SpiCall.SESSION_CLOSE) {
      // These calls answer nothing, so the harm that they do shows in the answers of healthy ones.
      return finding.of("6.2");
    }
    // So does the harm of a commit's request that lands after its caller was answered.
    boolean late =
        situation == Situation.UNKNOWN_ON_ITS_WAY || (call.isACommit() && fate.outlastsTheCall());
    return late && finding.getCause() == null
        ? finding.of("5.3, " + String.join(", ", finding.rules()))
        : why;
  }

  private static boolean isASymptom(Finding finding) {
    return finding.getCause() instanceof DamagedException
        || (finding.getCause() == null && SYMPTOMS.contains(finding.rules().get(0)));
  }
}
