package io.registrar.tck.network;

import io.registrar.tck.fault.internal.CallTime;
import io.registrar.tck.fault.internal.HangEvidence;
import io.registrar.tck.fault.internal.TooLate;
import io.registrar.tck.history.Finding;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Distinguishes real hangs from delays in trials that repeatedly fail under load. Thread-safe. */
final class LateTrials {
  private final Control control;
  private final Map<Combination, HangEvidence> evidence = new ConcurrentHashMap<>();

  /** Makes a trial without a fault. */
  interface Control {
    /** The longest time of a call of this name; empty if the trial failed, or made no such call. */
    Optional<Duration> time(Combination withoutFault, String call);
  }

  LateTrials(Control control) {
    this.control = control;
  }

  /**
   * Judges one more failure. The finding omits the exception, so that the hang is not blamed on a
   * busy machine.
   */
  Optional<Finding> provenHang(Combination it, Throwable failure) {
    Combination healthy = withoutFault(it);
    Optional<CallTime> late =
        TooLate.callIn(failure).filter(time -> time.isOverTwiceItsLimit() && !it.equals(healthy));
    Optional<Duration> usual = late.flatMap(time -> control.time(healthy, time.call()));
    if (usual.isEmpty()) {
      evidence.remove(it);
      return Optional.empty();
    }
    String rule = Finding.in(failure).map(found -> found.rules().get(0)).orElse("5.4");
    return evidence
        .computeIfAbsent(it, any -> new HangEvidence())
        .add(late.orElseThrow(), usual.get())
        .map(proof -> new Finding(rule, proof));
  }

  /** The fault was injected, and no call was late. */
  void passed(Combination it) {
    evidence.remove(it);
  }

  private static Combination withoutFault(Combination it) {
    StartState state = it.state().countedAs(it.call());
    // An unknown outcome is the work of a fault too.
    return Combination.withoutFault(
        it.call(), state.followsAnUnknownOutcome() ? StartState.USUAL : state);
  }
}
