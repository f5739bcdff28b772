package io.registrar.internal.elector.term;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.registrar.calls.CallWatcher;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Measures scheduling delays, which can cost a master its lease on a busy machine, and derives the
 * time allowed for regaining it. The timer measures; any thread may read.
 */
public final class PauseDetector {
  private static final long PERIOD_NANOS = CallWatcher.PERIOD.toNanos();

  /** A heartbeat's round trip needs about this many thread wake-ups, and each may be delayed. */
  private static final int STEPS = 10;

  /** A longer pause means the process was suspended, and another leader has been elected. */
  private static final long STOPPED_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Decay per period, for a half-life of about ten seconds. */
  private static final double DECAY = 0.993;

  /** The last wake-up, or else the start, by {@link System#nanoTime}. */
  @GuardedBy("this")
  private long last;

  /** The longest delay of a wake-up in nanoseconds, decayed at each later one. */
  @GuardedBy("this")
  private double longest;

  /** Begins to measure now. */
  public PauseDetector(long now) {
    last = now;
  }

  /** Records a wake-up that was due one period after the previous one. */
  public synchronized void woken(long now) {
    longest = Math.max(longest * DECAY, now - last - PERIOD_NANOS);
    last = now;
  }

  /**
   * How long a leader may try to regain its lease: negligible on an idle machine, and capped at
   * {@code most}.
   *
   * @param now the current time, which reveals whether the measuring thread is itself overdue
   */
  public synchronized Duration timeToRegain(Duration most, long now) {
    double worst = Math.max(longest, now - last - PERIOD_NANOS);
    if (worst > STOPPED_NANOS) {
      return Duration.ZERO;
    }
    Duration wanted = Duration.ofNanos((long) (STEPS * Math.max(0, worst)));
    return wanted.compareTo(most) < 0 ? wanted : most;
  }
}
