package io.registrar.log.internal.runtime.loop;

import java.util.OptionalLong;

/**
 * When this replica's lease runs out. Any thread can read it, so the lease ends in time even if the
 * replica's threads are blocked. Times are those of {@link System#nanoTime}. Thread-safe.
 */
public final class LeaseClock {
  private long lease = -1;
  private OptionalLong end = OptionalLong.empty();
  private boolean over = true;

  LeaseClock() {}

  /**
   * Records a lease that was won or renewed.
   *
   * @param newEnd empty for a sole voter, whose lease no other member can get
   * @return false if it is too late, because {@link #nanosLeft} has told of the lease's end
   */
  synchronized boolean runsUntil(long number, OptionalLong newEnd) {
    over = over && number == lease;
    lease = number;
    end = newEnd;
    return !over;
  }

  /** How long the lease with this number still runs. Once that is 0, it stays 0. */
  public synchronized long nanosLeft(long number, long now) {
    if (number != lease || over) {
      return 0;
    }
    over = end.isPresent() && now - end.getAsLong() >= 0;
    if (over) {
      return 0;
    }
    return end.isPresent() ? end.getAsLong() - now : Long.MAX_VALUE;
  }
}
