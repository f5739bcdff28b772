package io.registrar.tck.network;

import io.registrar.tck.history.BatchKind;
import io.registrar.tck.network.FaultTrial.Passed;
import io.registrar.tck.network.FaultTrial.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * What a test must have struck to count, however long that takes: every call, state, fault and
 * thing that happens meanwhile, and the races that show at one exchange only. Thread-safe.
 */
final class Minimum {
  /** After so many misses on a calm machine, the call has no such exchange. */
  private static final int MISSES = 2;

  /** A combination has an item of four lists, and may be a race. */
  private static final int MOST_GOALS = 5;

  private final List<Combination> product;
  private final Set<Object> met = new HashSet<>();

  /** No other combination stands in for these, or load would hide a storage that is late. */
  private final Set<Combination> suspect = new HashSet<>();

  private final Set<Combination> missed = new HashSet<>();
  private final Map<Object, Integer> misses = new HashMap<>();

  Minimum(List<Combination> combinations, Random random) {
    product = new ArrayList<>(combinations);
    Collections.shuffle(product, random);
  }

  /** Few trials that would meet all goals that are left; none when the minimum is reached. */
  synchronized List<Combination> missing() {
    if (!missed.isEmpty()) {
      product.sort(
          Comparator.<Combination, Boolean>comparing(missed::contains)
              .thenComparing(it -> it.exchange().number())
              .thenComparing(it -> it.fault().cutsOff()));
    }
    Set<Object> covered = new HashSet<>(met);
    List<Combination> chosen = new ArrayList<>();
    suspect.forEach(it -> choose(it, chosen, covered));
    // The races are fixed, and meet many other goals on the way.
    product.stream()
        .filter(it -> isARace(it) && !covered.contains(it))
        .forEach(it -> choose(it, chosen, covered));
    for (int gain = MOST_GOALS - 1; gain > 0; gain--) {
      for (Combination it : product) {
        long news = goals(it).stream().filter(goal -> !covered.contains(goal)).count();
        if (news >= gain && (gain == 1 || !repeatsASlowItem(it, covered))) {
          choose(it, chosen, covered);
        }
      }
    }
    return chosen;
  }

  synchronized void note(Combination it, Passed passed) {
    if (passed.result() == Result.EXCUSED) {
      suspect.add(it);
      return;
    }
    suspect.remove(it);
    if (passed.result() == Result.INJECTED) {
      met.addAll(goals(it));
      return;
    }
    if (passed.result() == Result.MISSED && it.state() == StartState.CONNECTIONS_CUT) {
      // That state is a fault by itself, and a call may spend all its time on connecting again.
      met.add(it.state());
    }
    // Its goals go to another combination if there is one, and to one that is hard to miss.
    missed.add(it);
    if (passed.result() != Result.STARVED) {
      // What background traffic added to the count of a call's exchanges does not come again.
      Object place = passed.exchanges() == 0 ? state(it) : place(it);
      if (misses.merge(place, 1, Integer::sum) == MISSES) {
        product.removeIf(other -> place.equals(state(other)) || place.equals(place(other)));
      }
    }
  }

  private static void choose(Combination it, List<Combination> chosen, Set<Object> covered) {
    chosen.add(it);
    covered.addAll(goals(it));
  }

  private static List<Object> goals(Combination it) {
    return isARace(it)
        ? List.of(it.call(), it.state(), it.fault(), it.interference(), it)
        : List.of(it.call(), it.state(), it.fault(), it.interference());
  }

  /** These take seconds, or have the engine to themselves. */
  private static boolean repeatsASlowItem(Combination it, Set<Object> covered) {
    return (it.state() != StartState.USUAL && covered.contains(it.state()))
        || (it.interference() == Interference.FORGETS && covered.contains(it.interference()));
  }

  /** Each exchange of a call with what is most likely to harm it. */
  private static boolean isARace(Combination it) {
    SpiCall call = it.call();
    Fate fault = it.fault();
    Interference interference = it.interference();
    boolean stands = fault == Fate.REQUEST_WAITS;
    if (it.state() == StartState.WAITING) {
      boolean cut = fault == Fate.REPLY_LOST || it.exchange().equals(Exchange.BETWEEN);
      return cut && interference == Interference.HOLDER_COMMITS;
    } else if (it.state() == StartState.NEVER_OPENED) {
      return stands && interference == Interference.RIVAL_COMMITS;
    } else if (call == SpiCall.SESSION_CLOSE) {
      return it.state().changesExchangesOf(call)
          && stands
          && interference == Interference.RIVAL_ACQUIRES;
    } else if (it.state() != StartState.USUAL) {
      return false;
    } else if (call == SpiCall.CAMPAIGN) {
      return stands && interference == Interference.RIVAL_ACQUIRES;
    } else if (call == SpiCall.COMMIT && interference == Interference.FORGETS) {
      return fault == Fate.REPLY_LOST;
    } else if (call == SpiCall.COMMIT || call == SpiCall.ACQUIRE) {
      return (interference == Interference.RIVAL_COMMITS
              && (stands || fault == Fate.REQUEST_LOST || fault == Fate.REPLY_LOST))
          || (interference == Interference.NOTHING
              && (fault.aftermath == Fate.Aftermath.ERROR || fault == Fate.REQUEST_LATE));
    }
    boolean pages = call.size() == BatchKind.MANY_KEYS && !call.isACommit();
    return pages && stands && interference == Interference.FORGETS && it.exchange().number() > 1;
  }

  private static Object state(Combination it) {
    return List.of(it.call(), it.state());
  }

  private static Object place(Combination it) {
    Fate fault = it.fault();
    return List.of(
        state(it),
        it.exchange().number(),
        fault.direction,
        fault.aftermath == Fate.Aftermath.ERROR);
  }
}
