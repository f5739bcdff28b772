package io.registrar.internal.registrar.calls;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** What follows from a call that has not returned: the table of {@code docs/operations.md}. */
public enum CallVerdict {
  FINE,
  /** Its stack is logged, and the warnings name it. */
  BLOCKED,
  /** The master is also out of order. */
  OUT_OF_ORDER,
  /** The master also gives up the call, and with it its takeover or term. */
  GIVE_UP;

  /** A call is blocked once it has exceeded its own timeout, if it has one, by this much. */
  public static final Duration BLOCKED_AFTER = Duration.ofSeconds(5);

  /** No limit is shorter, or a pause of the process could make a quick call exceed it. */
  private static final Duration ALWAYS_FINE = Duration.ofSeconds(1);

  /** A standby makes no such calls, so it is not harmed by one that is stuck since a term. */
  private static final Set<CallSite> ONLY_IN_A_TERM =
      Set.of(CallSite.OPERATION, CallSite.CALLBACK, CallSite.STAMP, CallSite.FAILOVER_LISTENER);

  /** The options that bear on a verdict. */
  public record Limits(Duration storeTimeout, Optional<Duration> operationLimit) {}

  /** What the master is doing. */
  public enum Stage {
    STANDBY,
    TAKEOVER,
    TERM
  }

  /** How much the master depends on a call's thread. */
  enum Need {
    /** It belongs to an earlier term, or to a storage that has been opened anew. */
    PAST,
    PRESENT,
    /** Somebody waits for it, and can go on in its place. */
    AWAITED
  }

  static CallVerdict of(ForeignCall call, Need need, Stage stage, Limits limits) {
    if (!call.hasLasted(ALWAYS_FINE)) {
      return FINE;
    }
    boolean blocked =
        call.reported() || call.lasted().minus(BLOCKED_AFTER).compareTo(call.allowed()) >= 0;
    boolean atLimit =
        limits.operationLimit().filter(call::hasLasted).isPresent()
            && (need == Need.AWAITED || (need == Need.PRESENT && stage != Stage.STANDBY));
    boolean givenUp =
        switch (call.place()) {
          case STORAGE, WITNESS -> blocked && need == Need.AWAITED;
          case CALLBACK -> blocked && atLimit;
          case ELECTION, LEADER_LISTENER, LAST_COPY -> false; // they have limits of their own
          case DIAGNOSIS -> false;
          default -> atLimit;
        };
    if (givenUp) {
      return GIVE_UP;
    } else if (keepsFromServing(call, blocked, need != Need.PAST, stage, limits)) {
      return OUT_OF_ORDER;
    }
    return blocked && call.place() != CallSite.LAST_COPY ? BLOCKED : FINE;
  }

  private static boolean keepsFromServing(
      ForeignCall call, boolean blocked, boolean needed, Stage stage, Limits limits) {
    CallSite place = call.place();
    if (place == CallSite.LAST_COPY
        || place == CallSite.WITNESS) { // the witness has its own trouble
      return false;
    } else if (place == CallSite.DIAGNOSIS) { // nothing waits for such a call
      return false;
    } else if (stage != Stage.TERM) { // each takeover calls the observers, and would block too
      return blocked && (place == CallSite.OBSERVER || (needed && !ONLY_IN_A_TERM.contains(place)));
    }
    boolean callersGaveUp = call.hasLasted(limits.storeTimeout());
    return needed
        && switch (place) {
          case OPERATION -> callersGaveUp;
          case CALLBACK -> blocked;
          default -> blocked && callersGaveUp;
        };
  }
}
