package io.registrar.tck.network;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;

/**
 * Orders combinations so that a run which is cut short has seen the most: first every item of each
 * list, then pairs, then triples, then the rest. A mistake seldom depends on all four.
 *
 * @param all every combination, in that order
 * @param least how many of the first cover every call and every fate
 */
record CoveringOrder(List<Combination> all, int least) {
  private static final List<Function<Combination, List<Object>>> ROUNDS =
      List.of(
          it -> List.of(it.call(), it.fate()),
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
    Set<Combination> ordered = new java.util.LinkedHashSet<>();
    int least = 0;
    for (Function<Combination, List<Object>> round : ROUNDS) {
      Set<Object> covered = new HashSet<>();
      ordered.forEach(taken -> covered.addAll(round.apply(taken)));
      for (Combination next : shuffled) {
        if (covered.addAll(round.apply(next))) {
          ordered.add(next);
        }
      }
      least = least == 0 ? ordered.size() : least;
    }
    return new CoveringOrder(List.copyOf(ordered), least);
  }
}
