package io.registrar.tck.network;

import io.registrar.tck.history.BatchKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;

/**
 * Orders combinations so that a run which is cut short has seen the most: first the races, then
 * pairs, then triples, then the rest.
 */
final class CoveringOrder {
  private static final Function<Combination, List<Object>> RACES = CoveringOrder::race;

  private static final List<Function<Combination, List<Object>>> ROUNDS =
      List.of(
          RACES,
          it ->
              List.of(
                  List.of(it.fault(), it.interference()),
                  List.of(it.call(), it.exchange().number()),
                  List.of(it.call(), it.state()),
                  List.of(it.state(), it.fault()),
                  List.of(it.state(), it.interference())),
          it ->
              List.of(
                  List.of(
                      it.exchange().of() - it.exchange().number(), it.fault(), it.interference())),
          it -> List.of(List.of(it.call(), it.exchange(), it.fault())),
          it -> List.of(List.of(it.call(), it.exchange().number(), it.interference())),
          List::of);

  private CoveringOrder() {}

  static List<Combination> of(List<Combination> combinations, Random random) {
    List<Combination> shuffled = new ArrayList<>(combinations);
    Collections.shuffle(shuffled, random);
    List<Combination> shortestFirst = new ArrayList<>(shuffled);
    shortestFirst.sort(Comparator.comparingInt(it -> it.exchange().of()));
    Set<Combination> ordered = new LinkedHashSet<>();

    for (Function<Combination, List<Object>> round : ROUNDS) {
      Set<Object> covered = new HashSet<>();
      ordered.forEach(taken -> covered.addAll(round.apply(taken)));
      for (Combination next : round == RACES ? shortestFirst : shuffled) {
        if (covered.addAll(round.apply(next))) {
          ordered.add(next);
        }
      }
    }
    return List.copyOf(ordered);
  }

  /**
   * Taking a rival's write for one's own shows only at one exchange, with one kind of fault and
   * with that rival, which pairs seldom bring together. Small calls are cheap enough to try them
   * all.
   */
  private static List<Object> race(Combination it) {
    Fate fault = it.fault();
    Interference rival =
        it.call().isOfAnElection() ? Interference.RIVAL_ACQUIRES : Interference.RIVAL_COMMITS;
    // A rival ends the session, and so hides what the call does when it carries on.
    boolean alone =
        it.interference() == Interference.NOTHING
            && !fault.cutsOff()
            && !it.call().isOfAnElection();
    boolean wanted = alone || it.interference() == rival;
    boolean usual = it.state() == StartState.USUAL || it.state().changesExchangesOf(it.call());
    if (!wanted || !usual || it.call().size() != BatchKind.SMALL || fault.hasASecondPart()) {
      return List.of();
    }
    Object kind =
        fault.cutsOff()
            ? fault.aftermath
            : List.of(fault.direction, fault.effect == Fate.Effect.WAITS);
    return List.of(List.of(it.call(), it.state(), it.exchange().number(), kind, alone));
  }
}
