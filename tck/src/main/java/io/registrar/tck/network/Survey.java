package io.registrar.tck.network;

import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.network.FaultTrial.Passed;
import io.registrar.tck.network.FaultTrial.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Runs a call to count its exchanges, and lists the combinations to try for it.
 *
 * @param most how many exchanges of a call are taken; of those after a fault, half as many
 */
record Survey(Trials trials, Set<StartState> states, Set<Fate> faults, long seed, int most) {
  static final int SAMPLE = 8;
  static final int ALL = Integer.MAX_VALUE;

  private static final int ATTEMPTS = 3;

  /** The calls that are tried against a silent host. */
  private static final Set<SpiCall> CONNECTING =
      Set.of(SpiCall.OPEN, SpiCall.ACQUIRE, SpiCall.COMMIT);

  /** The states in which this call is counted; each other one takes the count of one of these. */
  List<StartState> counted(SpiCall call) {
    return states.stream()
        .filter(it -> it.fits(call))
        .map(it -> countedAs(call, it))
        .distinct()
        .toList();
  }

  /** The combinations of this state, and of those that take its count. */
  List<Combination> combinations(SpiCall call, StartState state) {
    if (call == SpiCall.COMMIT_FULL) {
      return List.of(Combination.unreadRequest());
    }
    int count = count(Combination.withoutFault(call, state));
    Random random = new Random(seed + call.ordinal());
    List<Integer> later = Exchange.sample(recovery(call, state, count), most / 2, random);
    List<Integer> numbers = Exchange.sample(count, most, random);

    List<Combination> all = new ArrayList<>();
    if (state == StartState.USUAL
        && faults.contains(Fate.HOST_SILENT)
        && CONNECTING.contains(call)) {
      all.add(Combination.silentHost(call));
    }
    for (StartState each : states) {
      if (!each.fits(call) || countedAs(call, each) != state) {
        continue;
      } else if (each == StartState.RESTARTED) {
        all.add(Combination.afterARestart(call));
        continue;
      }
      for (Fate fault : faults) {
        List<Exchange> exchanges = new ArrayList<>();
        for (int second : fault.hasASecondPart() ? later : List.of(0)) {
          numbers.forEach(number -> exchanges.add(new Exchange(number, count, second)));
        }
        if (each == StartState.WAITING) {
          exchanges.add(Exchange.BETWEEN);
        }
        for (Interference interference : Interference.values()) {
          exchanges.forEach(at -> all.add(new Combination(call, each, at, fault, interference)));
        }
      }
    }
    return all.stream()
        .filter(it -> it.state() == StartState.RESTARTED || it.makesSense())
        .toList();
  }

  private StartState countedAs(SpiCall call, StartState state) {
    return most == ALL && state != StartState.RESTARTED ? state : state.countedAs(call);
  }

  /** How many exchanges follow a fault. */
  private int recovery(SpiCall call, StartState state, int count) {
    if (count == 0 || call.isOfAnElection() || faults.stream().noneMatch(Fate::hasASecondPart)) {
      return 2;
    }
    Exchange last = new Exchange(count, count, 0);
    Combination cut = new Combination(call, state, last, Fate.REQUEST_LOST, Interference.NOTHING);
    return Math.max(2, trials.attempt(cut).exchanges() - count);
  }

  private int count(Combination withoutFault) {
    // Retry under load: a timeout before the first exchange would leave the call untested.
    String why = "";
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Passed passed = trials.attempt(withoutFault);
      if (passed.result() != Result.STARVED && passed.result() != Result.EXCUSED) {
        return passed.exchanges();
      }
      why = passed.why();
    }
    throw new MachineTooBusy(
        "the exchanges of "
            + withoutFault.call()
            + " could not be counted: "
            + why
            + "; repeat the test");
  }
}
