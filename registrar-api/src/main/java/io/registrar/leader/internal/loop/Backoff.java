package io.registrar.leader.internal.loop;

import io.registrar.internal.GrowingPause;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Exponential backoff with jitter, so that masters that failed together do not retry together. Not
 * thread-safe.
 */
final class Backoff {

  private static final long STEADY_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final GrowingPause pause = GrowingPause.forTakeover();

  long nextMillis() {
    long ceiling = pause.next().toMillis();
    return ThreadLocalRandom.current().nextLong(ceiling / 2, ceiling + 1);
  }

  /** Resets the backoff after a long term. */
  void led(long nanos) {
    if (nanos >= STEADY_NANOS) {
      pause.reset();
    }
  }
}
