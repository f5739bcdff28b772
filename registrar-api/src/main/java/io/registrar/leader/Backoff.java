package io.registrar.leader;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Exponential backoff with jitter, so that masters that failed together do not retry together. Not
 * thread-safe.
 */
final class Backoff {
  private static final long FIRST_MILLIS = 250;

  /** The longest pause is short, because the cluster may have no leader meanwhile. */
  private static final long MAX_MILLIS = 2_000;

  private static final long STEADY_NANOS = TimeUnit.SECONDS.toNanos(30);

  private long ceiling = FIRST_MILLIS;

  long nextMillis() {
    long millis = ThreadLocalRandom.current().nextLong(ceiling / 2, ceiling + 1);
    ceiling = Math.min(2 * ceiling, MAX_MILLIS);
    return millis;
  }

  /** Resets the backoff after a long term. */
  void led(long nanos) {
    if (nanos >= STEADY_NANOS) {
      ceiling = FIRST_MILLIS;
    }
  }
}
