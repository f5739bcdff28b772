package io.registrar.log.internal.runtime;

import java.time.Duration;

/**
 * Counts elapsed ticks. After a pause it reports all missed ticks, so that the replica notices an
 * expired lease.
 */
final class TickClock {
  /** Caps the ticks after a pause; every timeout in Timing is far shorter. */
  private static final int MAX_TICKS = 100_000;

  /** Who else might have acted during a pause. */
  enum Voters {
    /** No other voter, so a pause does not matter. */
    ALONE,
    /** Other members. */
    OTHERS
  }

  private final long tick;
  private long next;

  TickClock(Duration tick, long now) {
    this.tick = tick.toNanos();
    this.next = now + this.tick;
  }

  long nanosLeft(long now) {
    return Math.max(0, next - now);
  }

  int due(long now, Voters voters) {
    if (now - next < 0) {
      return 0;
    }
    long missed = (now - next) / tick + 1;
    next += missed * tick;
    return voters == Voters.ALONE ? 1 : (int) Math.min(missed, MAX_TICKS);
  }
}
