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
                  List.of(it.fate(), it.meanwhile()),
                  List.of(it.call(), it.exchange().number()),
                  List.of(it.call(), it.situation()),
                  List.of(it.situation(), it.fate()),
                  List.of(it.situation(), it.meanwhile())),
          it ->
              List.of(
                  List.of(it.exchange().of() - it.exchange().number(), it.fate(), it.meanwhile())),
          it -> List.of(List.of(it.call(), it.exchange(), it.fate())),
          it -> List.of(List.of(it.call(), it.exchange().number(), it.meanwhile())),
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
   * Taking a rival's write for one's own shows only at one exchange, with one kind of fate and with
   * that rival, which pairs seldom bring together. Small calls are cheap enough to try them all.
   */
  private static List<Object> race(Combination it) {
    Fate fate = it.fate();
    Meanwhile rival =
        it.call().isOfAnElection() ? Meanwhile.RIVAL_ACQUIRES : Meanwhile.RIVAL_COMMITS;
    // A rival ends the session, and so hides what the call does when it carries on.
    boolean alone =
        it.meanwhile() == Meanwhile.NOTHING && !fate.cutsOff() && !it.call().isOfAnElection();
    boolean wanted = alone || it.meanwhile() == rival;
    boolean usual = it.situation() == Situation.USUAL || it.situation().reshapes(it.call());
    if (!wanted || !usual || it.call().size() != BatchKind.SMALL || fate.hasASecondPart()) {
      return List.of();
    }
    Object kind =
        fate.cutsOff() ? fate.sequel : List.of(fate.strikes, fate.harm == Fate.Harm.WAITS);
    return List.of(List.of(it.call(), it.situation(), it.exchange().number(), kind, alone));
  }
}
