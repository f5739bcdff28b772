package io.registrar.tck.network;

import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.network.FaultTrial.Course;
import io.registrar.tck.network.FaultTrial.Passed;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Counts the exchanges of a call by making it, and so finds its part of the product.
 *
 * @param most how many exchanges of a call are taken; of those after a fault, half as many
 */
record Survey(Trials trials, Set<Fate> fates, long seed, int most) {
  static final int SAMPLE = 8;
  static final int ALL = Integer.MAX_VALUE;

  private static final int ATTEMPTS = 3;

  /** The states in which this call is counted; each other one takes the usual count. */
  List<Situation> counted(SpiCall call) {
    return List.of(Situation.values()).stream()
        .filter(it -> it.fits(call) && (it == Situation.USUAL || most == ALL || it.reshapes(call)))
        .toList();
  }

  List<Combination> combinations(SpiCall call, Situation situation) {
    int count = count(Combination.unharmed(call, situation));
    Random random = new Random(seed + call.ordinal());
    List<Integer> later = Exchange.sample(recovery(call, situation, count), most / 2, random);
    List<Integer> numbers = Exchange.sample(count, most, random);
    List<Situation> apart = counted(call);
    List<Combination> all = new ArrayList<>();
    for (Situation each : Situation.values()) {
      boolean alike = situation == Situation.USUAL && each.fits(call) && !apart.contains(each);
      for (Fate fate : each == situation || alike ? fates : Set.<Fate>of()) {
        List<Exchange> exchanges = new ArrayList<>();
        for (int second : fate.hasASecondPart() ? later : List.of(0)) {
          numbers.forEach(number -> exchanges.add(new Exchange(number, count, second)));
        }
        if (each == Situation.WAITING) {
          exchanges.add(Exchange.BETWEEN);
        }
        for (Meanwhile meanwhile : Meanwhile.values()) {
          exchanges.forEach(at -> all.add(new Combination(call, each, at, fate, meanwhile)));
        }
      }
    }
    return all.stream().filter(Combination::makesSense).toList();
  }

  /** How many exchanges follow a fault. */
  private int recovery(SpiCall call, Situation situation, int count) {
    if (count == 0 || call.isOfAnElection() || fates.stream().noneMatch(Fate::hasASecondPart)) {
      return 2;
    }
    Exchange last = new Exchange(count, count, 0);
    Combination cut = new Combination(call, situation, last, Fate.REQUEST_LOST, Meanwhile.NOTHING);
    return Math.max(2, trials.attempt(cut).exchanges() - count);
  }

  private int count(Combination unharmed) {
    // A call that ran out of time before its first exchange would drop out of the product.
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Passed passed = trials.attempt(unharmed);
      if (passed.course() != Course.STARVED && passed.course() != Course.EXCUSED) {
        return passed.exchanges();
      }
    }
    throw new MachineTooBusy(
        "the exchanges of " + unharmed.call() + " could not be counted; repeat the test");
  }
}
