package io.registrar.internal.elector.crash;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Schedules extra lease renewals, by which a leader proves that it is alive after a standby's
 * connection drops. It takes several, because a single one could have been in flight during a
 * crash. Times are those of {@link System#nanoTime}. Not thread-safe.
 */
final class Renewals {
  /** How long a standby waits for a renewal. Every detected crash costs this much. */
  static final Duration NOTICE = Duration.ofMillis(100);

  /** Several renewals fit into one {@link #NOTICE}, so that a late one does no harm. */
  static final Duration APART = NOTICE.dividedBy(3);

  /** The renewals go on until the standby's last attempt to depose must have ended. */
  static final Duration KEPT_UP_FOR = Suspicion.FRESH_FOR.plus(Suspicion.ATTEMPT_TIMEOUT);

  /** Anybody can cause renewals by hanging up, so their rate is limited to a standby's polls. */
  static final Duration APART_IN_THE_LONG_RUN = Duration.ofMillis(200);

  /** This many renewals may exceed that rate, which covers three lost connections in a row. */
  static final int RESERVE = 270;

  /** Renewals are wanted before this moment. */
  private long until;

  /** The earliest moment for the next renewal: {@link #APART} after the last. */
  private long next;

  /**
   * When the renewals so far would have been paid for at the long-run rate. A renewal waits while
   * this is more than {@link #RESERVE} of them ahead.
   */
  private long paidOffAt;

  Renewals(long now) {
    until = now;
    next = now;
    paidOffAt = now;
  }

  void watcherLost(long now) {
    until = now + KEPT_UP_FOR.toNanos();
  }

  /** The nanoseconds until the next renewal; empty if none is wanted. */
  OptionalLong dueIn(long now) {
    long affordable = paidOffAt - RESERVE * APART_IN_THE_LONG_RUN.toNanos();
    return now - until < 0
        ? OptionalLong.of(Math.max(0, Math.max(next - now, affordable - now)))
        : OptionalLong.empty();
  }

  /** Whether to renew now; if so, that is counted. */
  boolean takeDue(long now) {
    if (dueIn(now).orElse(1) > 0) {
      return false;
    }
    next = now + APART.toNanos();
    paidOffAt = now + Math.max(0, paidOffAt - now) + APART_IN_THE_LONG_RUN.toNanos();
    return true;
  }
}
