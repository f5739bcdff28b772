package io.registrar.failover;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks which recovered agents have not re-registered, and which are due to be marked unreachable.
 * Deterministic: callers supply all events and the time since recovery. Agents may re-register
 * while the recovered agents are still being listed.
 *
 * <p>Invariants: 1. an agent is in at most one of {@code missing} and {@code marking}; 2. a
 * re-registered agent is in neither, and the next agent takes its slot in the rate limit; 3. an
 * agent with a pending registration is not marked; 4. none is marked before the timeout, before the
 * listing is complete, or once the removal limit is exceeded.
 *
 * <p>Not thread-safe.
 */
final class MissingAgents {
  /** Limits concurrent markings, to leave room in the registrar's queue. */
  static final int MAX_IN_FLIGHT = 1_000;

  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final FailoverOptions options;
  private final Set<String> missing = new LinkedHashSet<>();
  private final Set<String> marking = new LinkedHashSet<>();
  private final Map<String, Integer> returning = new HashMap<>(); // pending requests per agent
  private final List<Runnable> early = new ArrayList<>(); // events that arrived before read()
  private boolean isRead;
  private int recovered;
  private Verdict verdict = Verdict.WAITING;
  private Duration nextPermit;
  private Duration notBefore = Duration.ZERO;
  private int returned;

  /** The decision about the missing agents. */
  enum Verdict {
    /** They may still come back. */
    WAITING,
    /** They are marked unreachable, subject to the rate limit. */
    GIVING_UP,
    /** Too many are missing: the master should stop. */
    TOO_MANY
  }

  MissingAgents(FailoverOptions options) {
    this.options = options;
    this.nextPermit = options.reregisterTimeout();
  }

  /** Supplies the recovered agents. Called once; no decision is made before. */
  void read(Collection<String> found) {
    recovered = found.size();
    missing.addAll(found);
    isRead = true;
    early.forEach(Runnable::run);
    early.clear();
  }

  /** Records a pending registration; {@link #answered} must follow. */
  void returning(String id) {
    returning.merge(id, 1, Integer::sum);
  }

  /** Records that a registration completed, whether or not the agent has {@link #returned}. */
  void answered(String id) {
    returning.computeIfPresent(id, (asked, requests) -> requests == 1 ? null : requests - 1);
  }

  /** Records a successful registration. */
  void returned(String id) {
    if (!isRead) {
      early.add(() -> returned(id));
    } else if (missing.remove(id) || marking.remove(id)) {
      returned++;
    }
  }

  /** Whether an agent that was due may be marked unreachable now. */
  boolean isToBeMarked(String id) {
    return marking.contains(id) && !returning.containsKey(id);
  }

  /** Stops tracking an agent that was removed or marked gone. */
  void settled(String id) {
    if (!isRead) {
      early.add(() -> settled(id));
    }
    missing.remove(id);
    marking.remove(id);
  }

  /** Decides, once the timeout has passed; the same answer from then on. */
  Verdict judge(Duration sinceRecovery) {
    if (isRead
        && verdict == Verdict.WAITING
        && sinceRecovery.compareTo(options.reregisterTimeout()) >= 0) {
      verdict =
          options.removalLimit().isExceededBy(missing.size(), recovered)
              ? Verdict.TOO_MANY
              : Verdict.GIVING_UP;
    }
    return verdict;
  }

  /** The agents to mark now. Each is returned once, unless {@link #failed} requeues it. */
  List<String> due(Duration sinceRecovery) {
    List<String> due = new ArrayList<>();
    if (judge(sinceRecovery) != Verdict.GIVING_UP || sinceRecovery.compareTo(notBefore) < 0) {
      return due;
    }
    if (options.removalRate().isPresent()) {
      // Unused permits accumulate for at most one period of the rate limit.
      Duration oldest = sinceRecovery.minus(options.removalRate().get().per());
      nextPermit = nextPermit.compareTo(oldest) < 0 ? oldest : nextPermit;
    }
    Iterator<String> next = missing.iterator();
    while (next.hasNext()
        && marking.size() < MAX_IN_FLIGHT
        && nextPermit.compareTo(sinceRecovery) <= 0) {
      String id = next.next();
      if (returning.containsKey(id)) {
        continue;
      }
      next.remove();
      marking.add(id);
      due.add(id);
      if (options.removalRate().isPresent()) {
        nextPermit = nextPermit.plus(options.removalRate().get().interval());
      }
    }
    return due;
  }

  /** An agent that was due is marked, or did not need to be. */
  void marked(String id) {
    marking.remove(id);
  }

  /** Requeues a due agent that was not marked, if it is still missing. */
  void failed(String id) {
    if (marking.remove(id)) {
      missing.add(id);
    }
  }

  /**
   * Pauses marking because the registrar is failing operations.
   *
   * @return false if it was already paused
   */
  boolean pause(Duration sinceRecovery) {
    boolean newlyPaused = sinceRecovery.compareTo(notBefore) >= 0;
    notBefore = sinceRecovery.plus(PAUSE);
    return newlyPaused;
  }

  int recovered() {
    return recovered;
  }

  int returned() {
    return returned;
  }

  int missing() {
    return missing.size() + marking.size();
  }

  /** The number of missing agents queued to be marked unreachable. */
  int limited() {
    return verdict == Verdict.GIVING_UP ? missing.size() : 0;
  }
}
