package io.registrar.internal.expiry;

import io.registrar.internal.time.Millis;
import java.time.Duration;

/**
 * When the grace of one type holds. It begins with the term, and anew after each stall that a
 * worker could not have outlasted. Times are the term's milliseconds. Not thread-safe.
 */
final class Grace {
  /** Below this, ordinary commits on a slow disk would keep every record for ever. */
  private static final long LOWEST_THRESHOLD_MILLIS = 1_000;

  /** A worker that renews four times in each retention outlasts a stall of a quarter of it. */
  private static final int PARTS = 4;

  private final long length;
  private final long threshold;
  private long begun;
  private double failing;

  Grace(Duration grace, Duration retention) {
    length = Millis.of(grace);
    threshold = Math.max(LOWEST_THRESHOLD_MILLIS, Math.min(length, Millis.of(retention)) / PARTS);
  }

  boolean holds(long now) {
    return now - begun < length;
  }

  /** Writes have waited so long without a break. Several short waits only delay a renewal. */
  void waited(long millis, long now) {
    if (millis > threshold) {
      begun = now;
    }
  }

  /** Writes have failed for so much longer. Short failures add up, because each can lose one. */
  void failed(long millis, long now) {
    failing += millis;
    if (failing >= threshold) {
      failing = threshold;
      begun = now;
    }
  }

  /** Failures are forgotten at such a pace that they add up only above a quarter of the time. */
  void served(long millis) {
    failing = Math.max(0, failing - millis / (PARTS - 1.0));
  }
}
