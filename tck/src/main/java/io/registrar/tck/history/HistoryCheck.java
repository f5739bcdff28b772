package io.registrar.tck.history;

import io.registrar.record.Digest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks a history against rules H1 to H11, in time linear in calls and bytes except for sorting.
 *
 * <ul>
 *   <li>H1 the batches that took effect form one chain of versions ({@link Chain})
 *   <li>H2 what was acknowledged is in it, at its version
 *   <li>H3 what failed is not
 *   <li>H4 the next acquire permanently resolves an unknown outcome
 *   <li>H5 a commit that ended before another began comes before it
 *   <li>H6 reads and acquires see all that was acknowledged before, and nothing not yet begun
 *   <li>H7 the versions that a client sees never decrease
 *   <li>H8 only an acquire fences a session, and none that had failed before the session's began
 *   <li>H9 nothing of an earlier session follows a later session's fence; epochs grow
 *   <li>H10 every snapshot and every step of a feed shows exactly its version's header and records
 *   <li>H11 every call ends in time
 * </ul>
 *
 * <p>The contract has no write conflicts, so H8 covers fencing instead.
 */
final class HistoryCheck {
  private final History history;
  private final Duration longest;
  private final Chain chain;

  /** The batches of this history whose headers some call has shown. */
  private final Set<Long> shown = new HashSet<>();

  private final List<Violation> violations = new ArrayList<>();

  private HistoryCheck(History history, Duration longest) {
    this.history = history;
    this.longest = longest;
    chain = new Chain(history);
    violations.addAll(chain.violations());
    snaps().forEach(snap -> shown.add(snap.seen.headOp()));
    shown.remove(history.before().headOp());
  }

  /**
   * Everything that is wrong with a history, the earliest first; empty if nothing is.
   *
   * @param longest the time limit of a call
   */
  static List<Violation> of(History history, Duration longest) {
    HistoryCheck check = new HistoryCheck(history, longest);
    history.commits().forEach(check::outcome);
    check.orderOfCommits();
    check.orderOfSnapshots();
    check.monotonicClients();
    new FenceCheck(history, check.chain, check.violations).check();
    check.contents();
    history.calls().forEach(check::ended);
    return check.violations.stream().sorted(Violation.EARLIEST_FIRST).toList();
  }

  private void outcome(Call.Commit commit) {
    long position = chain.position(commit.op());
    switch (commit.outcome()) {
      case COMMITTED -> {
        if (position == 0) {
          broken("H2", "acknowledged, and not there", commit);
        } else if (position != commit.version()) {
          broken("H2", "acknowledged, and at version " + position, commit);
        }
      }
      case NO_EFFECT, FENCED -> {
        if (position != 0) {
          broken("H3", "told as without effect, and at version " + position, commit);
        } else if (shown.contains((long) commit.op())) { // later commits may have passed over it
          broken("H3", "told as without effect, and its header was read", commit);
        }
      }
      case UNKNOWN -> {
        // Either outcome is valid; the fence and content checks verify that it is stable.
      }
    }
  }

  private void orderOfCommits() {
    long latestInvoked = Long.MIN_VALUE;
    for (Call.Commit commit : chain.inOrder()) {
      if (commit.outcome() == Call.Outcome.COMMITTED && commit.completed() < latestInvoked) {
        broken("H5", "had ended before a commit began that comes before it", commit);
      }
      latestInvoked = Math.max(latestInvoked, commit.invoked());
    }
  }

  private void orderOfSnapshots() {
    TreeMap<Long, Long> acknowledged = new TreeMap<>(); // by completion, the greatest version
    TreeMap<Long, Long> begun = new TreeMap<>(); // by invocation, the greatest version
    chain
        .inOrder()
        .forEach(commit -> begun.merge(commit.invoked(), chain.position(commit.op()), Math::max));
    history.commits().stream()
        .filter(commit -> commit.outcome() == Call.Outcome.COMMITTED)
        .forEach(commit -> acknowledged.merge(commit.completed(), commit.version(), Math::max));
    accumulate(acknowledged);
    accumulate(begun);
    long first = history.before().version();
    for (Snap snap : snaps()) {
      Map.Entry<Long, Long> least = acknowledged.lowerEntry(snap.call.invoked());
      Map.Entry<Long, Long> most = begun.lowerEntry(snap.call.completed());
      long atLeast = least == null ? first : least.getValue();
      long atMost = most == null ? first : most.getValue();
      long version = snap.seen.version();
      if (version < atLeast && !(snap.call instanceof Call.Step)) {
        broken("H6", "version " + atLeast + " had been acknowledged before", snap.call);
      } else if (version > atMost) {
        broken("H6", "no commit beyond version " + atMost + " had begun", snap.call);
      }
    }
  }

  private static void accumulate(TreeMap<Long, Long> versions) {
    long most = 0;
    for (Map.Entry<Long, Long> entry : versions.entrySet()) {
      most = Math.max(most, entry.getValue());
      entry.setValue(most);
    }
  }

  private void monotonicClients() {
    Map<Integer, Long> seen = new HashMap<>();
    List<Call> ordered = new ArrayList<>(history.calls());
    ordered.sort(Comparator.comparingLong(Call::invoked));
    for (Call call : ordered) {
      long version = versionOf(call);
      if (version > 0) {
        Long before = seen.put(call.client(), version);
        if (before != null && before > version) {
          broken("H7", "the client had seen version " + before + " before", call);
        }
      }
    }
  }

  private static long versionOf(Call call) {
    if (call instanceof Call.Commit commit) {
      return commit.version();
    } else if (call instanceof Call.Read read) {
      return read.seen().version();
    } else {
      return call instanceof Call.Acquired acquired ? acquired.seen().version() : 0;
    }
  }

  private void contents() {
    Map<Long, List<Snap>> byVersion = new HashMap<>();
    snaps()
        .forEach(s -> byVersion.computeIfAbsent(s.seen.version(), v -> new ArrayList<>()).add(s));
    State state = history.before().copy();
    compare(byVersion.remove(state.version()), state);
    for (Call.Commit commit : chain.inOrder()) {
      state = state.after(history.batches().apply(commit), chain.position(commit.op()));
      compare(byVersion.remove(state.version()), state);
    }
    byVersion
        .values()
        .forEach(snaps -> broken("H10", "a version that never was", snaps.get(0).call));
    if (!state.digest().equals(history.after().digest())) {
      String what = "the last state holds other records than its " + state.version() + " commits";
      violations.add(
          new Violation(
              "H10", what + Difference.between(state.records(), history.after().records()), null));
    }
  }

  private void compare(@org.jspecify.annotations.Nullable List<Snap> snaps, State state) {
    if (snaps == null) {
      return;
    }
    for (Snap snap : snaps) {
      if (!(snap.call instanceof Call.HeadRead) && !snap.seen.records().equals(state.digest())) {
        String key =
            snap.seen.byKey().map(shown -> Difference.between(state.records(), shown)).orElse("");
        broken("H10", "other records than those of its version" + key, snap.call);
      } else if (snap.seen.headOp() != state.headOp()) {
        broken("H10", "another header than that of batch " + state.headOp(), snap.call);
      }
    }
  }

  private void ended(Call call) {
    if (call.completed() != Call.NEVER && call.completed() - call.invoked() > longest.toNanos()) {
      broken("H11", "took longer than " + longest, call);
    }
  }

  /** A call that showed a snapshot. */
  private record Snap(Call call, Call.Seen seen) {}

  private List<Snap> snaps() {
    List<Snap> snaps = new ArrayList<>();
    history.of(Call.Read.class).forEach(read -> snaps.add(new Snap(read, read.seen())));
    history.acquires().forEach(acquired -> snaps.add(new Snap(acquired, acquired.seen())));
    history.of(Call.Step.class).forEach(step -> snaps.add(new Snap(step, step.seen())));
    for (Call.HeadRead head : history.of(Call.HeadRead.class)) {
      snaps.add(new Snap(head, new Call.Seen(head.version(), Digest.EMPTY, head.headOp())));
    }
    return snaps;
  }

  private void broken(String rule, String what, Call call) {
    violations.add(new Violation(rule, what, call));
  }
}
