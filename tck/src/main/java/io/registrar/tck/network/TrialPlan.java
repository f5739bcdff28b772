package io.registrar.tck.network;

import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.network.FaultTrial.Passed;
import io.registrar.tck.network.FaultTrial.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Chooses the trials of one test. The required minimum covers every call, state, fault and
 * interference once, and all {@link KnownRaces}. Remaining time goes to pairs and then triples of
 * these parameters. A trial is inconclusive if its result is {@link Result#STARVED} or {@link
 * Result#EXCUSED}. Thread-safe.
 */
final class TrialPlan {
  /** An exchange is ruled out after this many misses that load does not explain. */
  private static final int MISSES = 2;

  /** An item is left undecided after this many trials in which it happened only in part. */
  private static final int PARTIAL_TRIES = 4;

  /** The test gives up after this many rounds without progress. */
  private static final int MAX_INCONCLUSIVE_ROUNDS = 8;

  /** A combination has one item each of the calls, states, faults and interferences. */
  private static final int ITEMS = 4;

  /** The goals beyond the minimum, with the most valuable first. The last is the whole product. */
  private static final List<Function<Combination, List<Object>>> FURTHER_GOALS =
      List.of(
          it ->
              List.of(
                  List.of(it.fault(), it.interference()),
                  List.of(it.call(), it.exchange().number()),
                  List.of(it.call(), it.state()),
                  List.of(it.state(), it.fault()),
                  List.of(it.state(), it.interference())),
          it -> List.of(List.of(it.exchange().fromTheEnd(), it.fault(), it.interference())),
          it -> List.of(List.of(it.call(), it.exchange(), it.fault())),
          it -> List.of(List.of(it.call(), it.exchange().number(), it.interference())),
          List::of);

  private final List<Combination> shuffled;

  /** The combinations that may still serve the minimum, with the preferred ones first. */
  private final List<Combination> candidates;

  private final Set<Object> covered = new HashSet<>();

  /** The covered items that have really happened; the plan has given up on the others. */
  private final Set<Object> happened = new HashSet<>();

  private final Map<Object, Integer> partial = new HashMap<>();
  private final Set<Combination> done = new HashSet<>();

  /** The {@code EXCUSED} trials. Each must be retried, or load could hide a slow storage. */
  private final Set<Combination> failedUnderLoad = new HashSet<>();

  private final Map<Combination, String> reasons = new HashMap<>();
  private final Set<Combination> notCompleted = new HashSet<>();
  private final Map<Object, Integer> misses = new HashMap<>();

  /** Makes these trials, and records their results in the plan. */
  interface Round {
    void attempt(List<Combination> trials) throws Exception;
  }

  TrialPlan(List<Combination> product, Random random) {
    shuffled = new ArrayList<>(product);
    Collections.shuffle(shuffled, random);
    candidates = new ArrayList<>(shuffled);
    candidates.sort(Comparator.comparing(TrialPlan::waitsForALease));
  }

  /**
   * Runs rounds until the minimum is covered. A miss that load does not explain counts as progress,
   * because it helps to rule out one of a finite number of exchanges.
   *
   * @throws MachineTooBusy if the rounds are used up
   */
  void reachMinimum(Round round) throws Exception {
    int inconclusiveRounds = 0;
    for (var missing = missingFromMinimum(); !missing.isEmpty(); missing = missingFromMinimum()) {
      if (inconclusiveRounds == MAX_INCONCLUSIVE_ROUNDS) {
        throw new MachineTooBusy(
            String.format(
                Locale.ROOT,
                "%,d trials reached their exchange and passed, and %,d could not be judged in %d rounds, such as %s; repeat the test",
                doneCount(),
                missing.size(),
                MAX_INCONCLUSIVE_ROUNDS,
                describeInconclusive(missing)));
      }
      int before = progress();
      round.attempt(missing);
      inconclusiveRounds += progress() == before ? 1 : 0;
    }
  }

  /** A few trials that would cover what the minimum still lacks; none once it is reached. */
  synchronized List<Combination> missingFromMinimum() {
    if (!notCompleted.isEmpty() || !partial.isEmpty()) {
      candidates.sort(
          Comparator.<Combination, Boolean>comparing(notCompleted::contains)
              .thenComparing(it -> it.exchange().later())
              .thenComparing(TrialPlan::likelihoodOfAMiss)
              .thenComparing(it -> it.fault().cutsOff()));
    }
    List<Combination> chosen = new ArrayList<>(failedUnderLoad);
    candidates.stream()
        .filter(it -> KnownRaces.include(it) && !done.contains(it) && !failedUnderLoad.contains(it))
        .forEach(chosen::add);
    Set<Object> planned = new HashSet<>(covered);
    chosen.forEach(it -> planned.addAll(items(it)));
    for (int wanted = ITEMS; wanted > 0; wanted--) {
      for (Combination it : candidates) {
        long gained = items(it).stream().filter(item -> !planned.contains(item)).count();
        if (gained >= wanted
            && !done.contains(it)
            && (wanted == 1 || !repeatsASlowItem(it, planned))) {
          chosen.add(it);
          planned.addAll(items(it));
        }
      }
    }
    // The longest trials begin first, so that all end at about the same time.
    chosen.sort(Comparator.comparing(it -> !waitsForALease(it)));
    return chosen;
  }

  /** All trials that are not done, ordered so that a run which is cut short covers the most. */
  synchronized List<Combination> beyondMinimum() {
    Set<Combination> ordered = new LinkedHashSet<>(done);
    for (Function<Combination, List<Object>> goals : FURTHER_GOALS) {
      Set<Object> planned = new HashSet<>();
      ordered.forEach(it -> planned.addAll(goals.apply(it)));
      for (Combination it : shuffled) {
        if (planned.addAll(goals.apply(it))) {
          ordered.add(it);
        }
      }
    }
    return ordered.stream().skip(done.size()).toList();
  }

  /** The number of combinations whose fault was injected as planned. */
  synchronized int doneCount() {
    return done.size();
  }

  synchronized void record(Combination it, Passed passed) {
    boolean failedBefore = passed.result() == Result.STARVED && failedUnderLoad.contains(it);
    if (failedBefore) {
      return; // a starved retry does not clear the earlier failure
    }
    reasons.put(it, passed.why());
    if (passed.result() == Result.EXCUSED) {
      failedUnderLoad.add(it);
      return;
    }
    failedUnderLoad.remove(it);
    if (passed.result() == Result.INJECTED) {
      done.add(it);
      items(it).forEach(item -> cover(item, passed));
      return;
    }
    if (passed.result() == Result.MISSED && it.state() == StartState.CONNECTIONS_CUT) {
      // That state is a fault by itself, and a call may spend all its time on connecting again.
      cover(it.state(), passed);
    }
    notCompleted.add(it);
    if (passed.result() != Result.STARVED) {
      // Background traffic may have added exchanges to the count that do not come again.
      Object place = passed.exchanges() == 0 ? callInState(it) : exchangeOf(it);
      if (misses.merge(place, 1, Integer::sum) == MISSES) {
        candidates.removeIf(
            other -> place.equals(callInState(other)) || place.equals(exchangeOf(other)));
      }
    }
  }

  /**
   * These calls, and the states, faults and interferences of the plan, that have never happened.
   */
  synchronized List<String> undecided(Set<SpiCall> calls) {
    return Stream.<Object>concat(
            calls.stream(), shuffled.stream().flatMap(it -> items(it).stream()))
        .distinct()
        .filter(item -> !happened.contains(item))
        .map(Object::toString)
        .sorted()
        .toList();
  }

  private void cover(Object item, Passed passed) {
    if (!passed.lacking().contains(item)) {
      happened.add(item);
      covered.add(item);
    } else if (partial.merge(item, 1, Integer::sum) >= PARTIAL_TRIES) {
      covered.add(item);
    }
  }

  /** An early exchange is hard to miss, but a second part needs the recovery from a late one. */
  private static int likelihoodOfAMiss(Combination it) {
    return it.fault().hasASecondPart() ? it.exchange().fromTheEnd() : it.exchange().number();
  }

  /** Describes one inconclusive trial, preferring one that failed under load. */
  private synchronized String describeInconclusive(List<Combination> missing) {
    Combination it =
        missing.stream().filter(failedUnderLoad::contains).findFirst().orElse(missing.get(0));
    return it + ": " + reasons.getOrDefault(it, "it was not tried");
  }

  private synchronized int progress() {
    return done.size() + misses.values().stream().mapToInt(it -> Math.min(it, MISSES)).sum();
  }

  private static List<Object> items(Combination it) {
    return List.of(it.call(), it.state(), it.fault(), it.interference());
  }

  /**
   * Returns whether the trial repeats an unusual start state or a compaction, which are both slow.
   */
  private static boolean repeatsASlowItem(Combination it, Set<Object> planned) {
    return (it.state() != StartState.USUAL && planned.contains(it.state()))
        || (it.interference().forgets() && planned.contains(it.interference()));
  }

  private static boolean waitsForALease(Combination it) {
    return it.state() == StartState.EXPIRED;
  }

  private static Object callInState(Combination it) {
    return List.of(it.call(), it.state());
  }

  private static Object exchangeOf(Combination it) {
    Fate fault = it.fault();
    boolean error = fault.aftermath == Fate.Aftermath.ERROR;
    return List.of(callInState(it), it.exchange().number(), fault.direction, error);
  }
}
