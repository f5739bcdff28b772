package io.registrar.tck.network;

import io.registrar.tck.history.BatchKind;
import io.registrar.tck.network.FaultTrial.Course;
import io.registrar.tck.network.FaultTrial.Passed;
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
 * What a test must have struck to count, however long that takes: every call, state, fate and thing
 * that happens meanwhile, and the races that show at one exchange only. Thread-safe.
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
              .thenComparing(it -> it.fate().cutsOff()));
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
        if (news >= gain && (gain == 1 || !isDearAgain(it, covered))) {
          choose(it, chosen, covered);
        }
      }
    }
    return chosen;
  }

  synchronized void note(Combination it, Passed passed) {
    if (passed.course() == Course.EXCUSED) {
      suspect.add(it);
      return;
    }
    suspect.remove(it);
    if (passed.course() == Course.STRUCK) {
      met.addAll(goals(it));
      return;
    }
    if (passed.course() == Course.MISSED && it.situation() == Situation.CONNECTIONS_CUT) {
      // That state is a fault by itself, and a call may spend all its time on connecting again.
      met.add(it.situation());
    }
    // Its goals go to another combination if there is one, and to one that is hard to miss.
    missed.add(it);
    if (passed.course() != Course.STARVED) {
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
        ? List.of(it.call(), it.situation(), it.fate(), it.meanwhile(), it)
        : List.of(it.call(), it.situation(), it.fate(), it.meanwhile());
  }

  /** These take seconds, or have the engine to themselves. */
  private static boolean isDearAgain(Combination it, Set<Object> covered) {
    return (it.situation() != Situation.USUAL && covered.contains(it.situation()))
        || (it.meanwhile() == Meanwhile.FORGETS && covered.contains(it.meanwhile()));
  }

  /** Each exchange of a call with what is most likely to harm it. */
  private static boolean isARace(Combination it) {
    SpiCall call = it.call();
    Fate fate = it.fate();
    Meanwhile meanwhile = it.meanwhile();
    boolean stands = fate == Fate.REQUEST_WAITS;
    if (it.situation() == Situation.WAITING) {
      boolean cut = fate == Fate.REPLY_LOST || it.exchange().equals(Exchange.BETWEEN);
      return cut && meanwhile == Meanwhile.HOLDER_COMMITS;
    } else if (it.situation() == Situation.NEVER_OPENED) {
      return stands && meanwhile == Meanwhile.RIVAL_COMMITS;
    } else if (call == SpiCall.SESSION_CLOSE) {
      return it.situation().reshapes(call) && stands && meanwhile == Meanwhile.RIVAL_ACQUIRES;
    } else if (it.situation() != Situation.USUAL) {
      return false;
    } else if (call == SpiCall.CAMPAIGN) {
      return stands && meanwhile == Meanwhile.RIVAL_ACQUIRES;
    } else if (call == SpiCall.COMMIT && meanwhile == Meanwhile.FORGETS) {
      return fate == Fate.REPLY_LOST;
    } else if (call == SpiCall.COMMIT || call == SpiCall.ACQUIRE) {
      return (meanwhile == Meanwhile.RIVAL_COMMITS
              && (stands || fate == Fate.REQUEST_LOST || fate == Fate.REPLY_LOST))
          || (meanwhile == Meanwhile.NOTHING
              && (fate.sequel == Fate.Sequel.ERROR || fate == Fate.REQUEST_LATE));
    }
    boolean pages = call.size() == BatchKind.MANY_KEYS && !call.isACommit();
    return pages && stands && meanwhile == Meanwhile.FORGETS && it.exchange().number() > 1;
  }

  private static Object state(Combination it) {
    return List.of(it.call(), it.situation());
  }

  private static Object place(Combination it) {
    Fate fate = it.fate();
    return List.of(
        state(it), it.exchange().number(), fate.strikes, fate.sequel == Fate.Sequel.ERROR);
  }
}
