package io.registrar.log.registry;

import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Times this member's commits, so that the round of a snapshot's chunk can be compared with theirs.
 * Times are those of {@link System#nanoTime}. Thread-safe.
 */
final class CommitRounds {
  private static final class Commit {
    final long proposedAt;

    /** 0 until the commit is chosen. */
    volatile long nanos;

    Commit(long proposedAt) {
      this.proposedAt = proposedAt;
    }
  }

  private volatile @Nullable Commit latest;
  private volatile long lastNanos;

  void proposed(long now) {
    latest = new Commit(now);
  }

  /** The commit that was proposed last has been chosen. */
  void chosen(long now) {
    Commit commit = latest;
    if (commit != null) {
      commit.nanos = now - commit.proposedAt;
      lastNanos = commit.nanos;
    }
  }

  /** How long the last commit took to be chosen; 0 before the first. */
  long lastNanos() {
    return lastNanos;
  }

  /**
   * Starts to time another entry, which is proposed now. The result takes the time at which that
   * entry was chosen, and gives its round, without its wait for the commit that is in flight now.
   */
  LongUnaryOperator timeEntry(long now) {
    Commit ahead = latest;
    return chosenAt -> {
      long waited = ahead == null ? 0 : Math.max(0, ahead.proposedAt + ahead.nanos - now);
      return chosenAt - now - waited;
    };
  }
}
