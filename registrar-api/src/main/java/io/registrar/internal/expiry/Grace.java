package io.registrar.internal.expiry;

import io.registrar.internal.time.Millis;
import java.time.Duration;

/**
 * Decides whether one type is in its grace. The grace begins with the term, and anew after each
 * stall that a worker could not have outlasted. Times are the term's milliseconds. Not thread-safe.
 */
final class Grace {
  /** With a lower threshold, ordinary commits on a slow disk would renew the grace for ever. */
  private static final long LOWEST_THRESHOLD_MILLIS = 1_000;

  /** A worker that renews four times in each retention outlasts a stall of a quarter of it. */
  private static final int PARTS = 4;

  /** How many turns in a long queue a renewal may need, since it can wait for others before it. */
  private static final int TURNS = 16;

  private final long length;
  private final long threshold;
  private long begun;
  private double failing;
  private long longestQueued;
  private long longestAt;
  private long queueCountsUntil;

  Grace(Duration grace, Duration retention) {
    length = Millis.of(grace);
    threshold = Math.max(LOWEST_THRESHOLD_MILLIS, Math.min(length, Millis.of(retention)) / PARTS);
  }

  long threshold() {
    return threshold;
  }

  /** Notes for how long a caller's operation was in the queue. */
  void queued(long millis, long now) {
    if (millis > threshold) {
      // An earlier, longer wait counts until the renewals that it held up have had their turns.
      if (now >= queueCountsUntil || millis >= longestQueued || now - longestAt > TURNS * millis) {
        longestQueued = millis;
        longestAt = now;
      }
      queueCountsUntil = now + threshold;
    }
  }

  /**
   * For how long records outlast their retention, because renewals may be held up by a long queue.
   * It has a bound, so that a leader that is always busy still removes the dead.
   */
  long extension(long now) {
    return now < queueCountsUntil ? TURNS * longestQueued : 0;
  }

  boolean holds(long now) {
    return now - begun < length;
  }

  /** Notes one unbroken wait of writes. Short waits do not add up: they only delay a renewal. */
  void waited(long millis, long now) {
    if (millis > threshold) {
      begun = now;
    }
  }

  /** Notes more time of failing writes. Short failures add up, since each can lose a renewal. */
  void failed(long millis, long now) {
    failing += millis;
    if (failing >= threshold) {
      failing = threshold;
      begun = now;
    }
  }

  /** Forgets failures, so that they add up only if writes fail over a quarter of the time. */
  void served(long millis) {
    failing = Math.max(0, failing - millis / (PARTS - 1.0));
  }
}
