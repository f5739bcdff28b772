package io.registrar.log.internal.runtime.loop;

import java.time.Duration;

/**
 * Counts elapsed ticks. After a pause it yields all missed ticks, so that the replica notices an
 * expired lease. Times are those of {@link System#nanoTime}.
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
  private long last;

  TickClock(Duration tick, long now) {
    this.tick = tick.toNanos();
    this.last = now;
  }

  /** When the tick is due that comes so many after the last one taken. */
  long timeOf(long ticksAhead) {
    return last + ticksAhead * tick;
  }

  /** Takes the next tick, if it is due. */
  boolean take(long now, Voters voters) {
    long due = (now - last) / tick;
    if (due < 1) {
      return false;
    }
    long skipped = Math.max(0, due - (voters == Voters.ALONE ? 1 : MAX_TICKS));
    last += (skipped + 1) * tick;
    return true;
  }
}
