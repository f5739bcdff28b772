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
 * Orders combinations so that a run which is cut short has seen the most: first every item of each
 * list, then the races, then pairs, then triples, then the rest.
 *
 * @param all every combination, in that order
 * @param least how many of the first cover every call and every fate
 */
record CoveringOrder(List<Combination> all, int least) {
  private static final Function<Combination, List<Object>> RACES = CoveringOrder::race;

  private static final List<Function<Combination, List<Object>>> ROUNDS =
      List.of(
          it -> List.of(it.call(), it.fate()),
          RACES,
          it ->
              List.of(
                  List.of(it.fate(), it.meanwhile()), List.of(it.call(), it.exchange().number())),
          it ->
              List.of(
                  List.of(it.exchange().of() - it.exchange().number(), it.fate(), it.meanwhile())),
          it -> List.of(List.of(it.call(), it.exchange(), it.fate())),
          it -> List.of(List.of(it.call(), it.exchange().number(), it.meanwhile())),
          List::of);

  static CoveringOrder of(List<Combination> combinations, Random random) {
    List<Combination> shuffled = new ArrayList<>(combinations);
    Collections.shuffle(shuffled, random);
    List<Combination> shortestFirst = new ArrayList<>(shuffled);
    shortestFirst.sort(Comparator.comparingInt(it -> it.exchange().of()));
    Set<Combination> ordered = new LinkedHashSet<>();
    int least = 0;
    for (Function<Combination, List<Object>> round : ROUNDS) {
      Set<Object> covered = new HashSet<>();
      ordered.forEach(taken -> covered.addAll(round.apply(taken)));
      for (Combination next : round == RACES ? shortestFirst : shuffled) {
        if (covered.addAll(round.apply(next))) {
          ordered.add(next);
        }
      }
      least = least == 0 ? ordered.size() : least;
    }
    return new CoveringOrder(List.copyOf(ordered), least);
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
    if (!wanted || it.call().size() != BatchKind.SMALL || fate.hasASecondPart()) {
      return List.of();
    }
    Object kind =
        fate.cutsOff() ? fate.sequel : List.of(fate.strikes, fate.harm == Fate.Harm.WAITS);
    return List.of(List.of(it.call(), it.exchange().number(), kind, alone));
  }
}
