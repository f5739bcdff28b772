package io.registrar.tck.history;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Rules H4, H8 and H9: what sessions may do to each other. */
final class FenceCheck {
  private final History history;
  private final Chain chain;
  private final List<Violation> violations;
  private final TreeMap<Long, Call.Acquired> byEpoch = new TreeMap<>();

  FenceCheck(History history, Chain chain, List<Violation> violations) {
    this.history = history;
    this.chain = chain;
    this.violations = violations;
  }

  void check() {
    for (Call.Acquired acquired : history.acquires()) {
      Call.Acquired other = byEpoch.put(acquired.epoch(), acquired);
      if (other != null) {
        broken("H9", "has the epoch of " + other, acquired);
      }
    }
    epochsInRealTime();
    for (Call.Commit commit : chain.inOrder()) {
      mustNotFollowALaterFence(commit);
    }
    for (Call.Commit commit : history.commits()) {
      mustNotBeginAfterALaterAcquire(commit);
    }
    history.of(Call.Confirm.class).forEach(this::mustBeTheLatest);
    fencedByAnAcquire();
  }

  private void epochsInRealTime() {
    long latestInvoked = Long.MIN_VALUE;
    for (Call.Acquired acquired : byEpoch.values()) {
      if (acquired.completed() < latestInvoked) {
        broken("H9", "had ended before an acquire of a lesser epoch began", acquired);
      }
      latestInvoked = Math.max(latestInvoked, acquired.invoked());
    }
  }

  private void mustNotFollowALaterFence(Call.Commit commit) {
    Map.Entry<Long, Call.Acquired> next = byEpoch.higherEntry(commit.epoch());
    long position = chain.position(commit.op());
    if (next != null && position > next.getValue().seen().version()) {
      boolean unknown = commit.outcome() == Call.Outcome.UNKNOWN;
      broken(
          unknown ? "H4" : "H9",
          "took effect at version "
              + position
              + ", after the fence of epoch "
              + next.getKey()
              + " at version "
              + next.getValue().seen().version(),
          commit);
    }
  }

  private void mustNotBeginAfterALaterAcquire(Call.Commit commit) {
    Map.Entry<Long, Call.Acquired> next = byEpoch.higherEntry(commit.epoch());
    if (commit.outcome() == Call.Outcome.COMMITTED
        && next != null
        && next.getValue().completed() < commit.invoked()) {
      broken(
          "H9", "began after the acquire of epoch " + next.getKey() + ", and ended well", commit);
    }
  }

  private void fencedByAnAcquire() {
    // For each epoch, when the earliest acquire of that or a higher epoch began.
    TreeMap<Long, Long> successors = new TreeMap<>();
    long first = Call.NEVER;
    for (Call.Acquired acquired : byEpoch.descendingMap().values()) {
      first = Math.min(first, acquired.invoked());
      successors.put(acquired.epoch(), first);
    }
    // For each end of a failed acquire, when the earliest one that failed then or later began.
    TreeMap<Long, Long> failures = new TreeMap<>();
    history
        .of(Call.AcquireFailed.class)
        .forEach(f -> failures.merge(f.completed(), f.invoked(), Math::min));
    first = Call.NEVER;
    for (Map.Entry<Long, Long> failure : failures.descendingMap().entrySet()) {
      first = Math.min(first, failure.getValue());
      failure.setValue(first);
    }
    Map<Call, Long> fenced = new LinkedHashMap<>();
    history.commits().stream()
        .filter(commit -> commit.outcome() == Call.Outcome.FENCED)
        .forEach(commit -> fenced.put(commit, commit.epoch()));
    history.of(Call.Confirm.class).stream()
        .filter(Call.Confirm::fenced)
        .forEach(confirm -> fenced.put(confirm, confirm.epoch()));
    fenced.forEach(
        (call, epoch) -> {
          Call.Acquired own = byEpoch.get(epoch);
          long since = own == null ? Long.MIN_VALUE : own.invoked();
          long by =
              Math.min(start(successors.higherEntry(epoch)), start(failures.ceilingEntry(since)));
          if (by > call.completed()) {
            broken("H8", "fenced, and nobody had acquired since its own acquire began", call);
          }
        });
  }

  private static long start(Map.@Nullable Entry<Long, Long> acquire) {
    return acquire == null ? Call.NEVER : acquire.getValue();
  }

  private void mustBeTheLatest(Call.Confirm confirm) {
    for (Call.Acquired later : byEpoch.tailMap(confirm.epoch(), false).values()) {
      if (!confirm.fenced() && later.completed() < confirm.invoked()) {
        broken(
            "H9", "began after the acquire of epoch " + later.epoch() + ", and returned", confirm);
      }
    }
  }

  private void broken(String rule, String what, Call call) {
    violations.add(new Violation(rule, what, call));
  }
}
