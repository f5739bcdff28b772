package io.registrar.tck.network;

import io.registrar.tck.history.BatchKind;

/**
 * Selects the combinations that expose known race conditions: each pairs one exchange of a call
 * with the event most likely to break it. Sampling would seldom pick them, so they always run.
 */
final class KnownRaces {
  private KnownRaces() {}

  static boolean include(Combination it) {
    if (it.restartsTheEngine()) {
      return withARestart(it);
    } else if (it.interference().visits()) {
      return withAVisit(it);
    } else if (it.call().isOfAnElection()) {
      return inAnElection(it);
    } else if (it.state() == StartState.USUAL) {
      return inTheUsualState(it);
    } else if (it.state() == StartState.WAITING) {
      boolean cut = it.fault() == Fate.REPLY_LOST || it.exchange().equals(Exchange.BETWEEN);
      return cut && it.interference() == Interference.HOLDER_COMMITS;
    } else if (it.state() == StartState.NEVER_OPENED) {
      return pausedFor(it, Interference.RIVAL_COMMITS);
    } else if (it.call() == SpiCall.SESSION_CLOSE) {
      return it.state().followsAnUnknownOutcome() && pausedFor(it, Interference.RIVAL_ACQUIRES);
    }
    // An acquire may clean up after a large commit, so it must run to its end, without a rival.
    return it.state().followsALargeCommit()
        && it.exchange().number() == 1
        && pausedFor(it, Interference.HOLDER_COMMITS);
  }

  /** An open or a close may tidy up what a commit has prepared, or has left after its fault. */
  private static boolean withAVisit(Combination it) {
    boolean last = it.exchange().fromTheEnd() == 0;
    boolean lost = it.fault() == Fate.REQUEST_LOST || (last && it.fault() == Fate.REQUEST_LATE);
    boolean afterALoss = lost && it.interference() == Interference.THEN_VISIT;
    return it.state() == StartState.USUAL
        && it.call().isACommit()
        && (it.call() == SpiCall.COMMIT || last)
        && (afterALoss || (last && pausedFor(it, Interference.VISIT)));
  }

  private static boolean inTheUsualState(Combination it) {
    Fate fault = it.fault();
    boolean pausedOrLost =
        fault == Fate.REQUEST_WAITS || fault == Fate.REQUEST_LOST || fault == Fate.REPLY_LOST;
    boolean besideARival = pausedOrLost && it.interference() == Interference.RIVAL_COMMITS;
    // A rival ends the session, and so hides what the call does when it carries on.
    boolean alone =
        it.interference() == Interference.NOTHING
            && (fault.aftermath == Fate.Aftermath.ERROR || fault == Fate.REQUEST_LATE);
    boolean forgotten = fault == Fate.REPLY_LOST && it.interference().forgets();
    return switch (it.call()) {
      case COMMIT -> besideARival || alone || forgotten;
      case ACQUIRE -> besideARival || alone;
      case CONFIRM -> besideARival;
      case FIRST_ACQUIRE -> besideARival && fault == Fate.REPLY_LOST;
      default ->
          it.call().size() == BatchKind.MANY_KEYS
              && !it.call().isACommit()
              && it.exchange().number() > 1
              && pausedFor(it, Interference.FORGETS);
    };
  }

  /**
   * Where a trial must wait for a lease, only the last exchanges are raced: they hold the write.
   */
  private static boolean inAnElection(Combination it) {
    boolean campaign = it.call() == SpiCall.CAMPAIGN;
    int fromTheEnd = it.exchange().fromTheEnd();
    boolean wanted =
        switch (it.state()) {
          case USUAL -> campaign;
          case RESIGNED -> campaign || fromTheEnd == 0;
          case EXPIRED -> fromTheEnd <= (campaign ? 2 : 0);
          default -> false;
        };
    return wanted && pausedFor(it, Interference.RIVAL_ACQUIRES);
  }

  /**
   * Selects the restart races: a restart before each call, at its first exchange, and in place of
   * each reply to a commit.
   */
  private static boolean withARestart(Combination it) {
    return it.state() == StartState.RESTARTED
        || (it.call() == SpiCall.COMMIT
            ? it.fault() == Fate.REPLY_LOST
            : it.fault() == Fate.REPLY_WAITS && it.exchange().number() == 1);
  }

  private static boolean pausedFor(Combination it, Interference interference) {
    return it.fault() == Fate.REQUEST_WAITS && it.interference() == interference;
  }
}
