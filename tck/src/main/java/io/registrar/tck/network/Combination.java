package io.registrar.tck.network;

import io.registrar.spi.DamagedException;
import io.registrar.tck.fault.internal.Judged;
import io.registrar.tck.fault.internal.TooLate;
import io.registrar.tck.history.Finding;
import java.util.List;

/** The parameters of one trial: a call, a start state, an exchange, a fault and an interference. */
record Combination(
    SpiCall call, StartState state, Exchange exchange, Fate fault, Interference interference) {
  /** The rules that the history check reports after a rollback or an unexplained fencing. */
  private static final List<String> SYMPTOMS =
      List.of("2.1", "2.2", "2.3", "3.1", "3.4", "4.1", "4.2");

  /** The call without a fault. */
  static Combination withoutFault(SpiCall call, StartState state) {
    return new Combination(call, state, Exchange.NONE, Fate.REQUEST_WAITS, Interference.NOTHING);
  }

  /** The call after a restart, which is the only fault of its trial. */
  static Combination afterARestart(SpiCall call) {
    return withoutFault(call, StartState.RESTARTED);
  }

  /** The one trial of a full batch. It takes seconds, and other faults need no such size. */
  static Combination unreadRequest() {
    return new Combination(
        SpiCall.COMMIT_FULL,
        StartState.USUAL,
        Exchange.MID_REQUEST,
        Fate.PEER_STOPS_READING,
        Interference.NOTHING);
  }

  /** A call that has to connect to a host that does not answer. */
  static Combination silentHost(SpiCall call) {
    return new Combination(
        call, StartState.USUAL, Exchange.CONNECT, Fate.HOST_SILENT, Interference.NOTHING);
  }

  boolean restartsTheEngine() {
    return state == StartState.RESTARTED || interference == Interference.ENGINE_RESTARTS;
  }

  /** Whether its call or its interference opens or closes, so that rule 6.2 is at stake. */
  boolean opensOrCloses() {
    return call == SpiCall.OPEN || call == SpiCall.SESSION_CLOSE || interference.visits();
  }

  /** Returns whether this combination can reveal something that no other one does. */
  boolean makesSense() {
    // Every trial ends with a rival and a retry anyway. An interference after the call therefore
    // adds something only while a request is still held, or if it is a visit.
    boolean ordered =
        !interference.followsTheCall() || fault.outlastsTheCall() || interference.visits();
    boolean happens =
        interference != Interference.NOTHING
            || fault.effect != Fate.Effect.WAITS
            || fault.cutsOff();
    boolean possible =
        !(call.isOfAnElection() && interference.commits())
            && (fault != Fate.PEER_STOPS_READING || equals(unreadRequest()))
            && (fault != Fate.HOST_SILENT || equals(silentHost(call)))
            && !(call == SpiCall.OPEN && interference == Interference.CLOSED)
            && !(state == StartState.NEVER_OPENED && interference == Interference.HOLDER_COMMITS)
            && (!exchange.equals(Exchange.BETWEEN) || fault == Fate.REPLY_LOST_IN_AN_OUTAGE);
    return ordered && happens && possible;
  }

  /** Names the combination, and what it broke. */
  AssertionError failed(Throwable why, long seed) {
    Throwable cause = blamed(why);
    return new Judged(
        String.join(
            "\n    ",
            "a network fault (registrar.tck.seed=" + seed + ")",
            "call:      " + call,
            "state:     " + state,
            "exchange:  " + exchange,
            "fault:     " + (exchange.equals(Exchange.NONE) ? "none" : fault),
            "meanwhile: " + interference,
            "broke:     " + cause.getMessage()),
        cause);
  }

  private Throwable blamed(Throwable why) {
    if (!(why instanceof AssertionError)) {
      return new Finding("7.3", "a call ended in " + why).initCause(why);
    }
    boolean ofAnotherCall = call != SpiCall.OPEN && call != SpiCall.SESSION_CLOSE;
    if (ofAnotherCall
        && interference.visits()
        && why instanceof Finding found
        && !TooLate.explains(found)) {
      // The other tests make this call without a visit, and so find the faults that need none.
      return found.of("6.2, " + String.join(", ", found.rules()));
    }
    if (!(why instanceof Finding finding) || !isASymptom(finding)) {
      return why;
    }
    if (call == SpiCall.OPEN || call == SpiCall.SESSION_CLOSE) {
      // These calls return no data, so any damage that they do shows up in other calls.
      return finding.of("6.2");
    }
    // A commit request that arrives after the call has returned also shows up in other calls.
    boolean late = state.holdsARequest() || (call.isACommit() && fault.outlastsTheCall());
    return late && finding.getCause() == null
        ? finding.of("5.3, " + String.join(", ", finding.rules()))
        : why;
  }

  private static boolean isASymptom(Finding finding) {
    return finding.getCause() instanceof DamagedException
        || (finding.getCause() == null && SYMPTOMS.contains(finding.rules().get(0)));
  }
}
