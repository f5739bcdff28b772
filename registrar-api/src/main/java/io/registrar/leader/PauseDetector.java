package io.registrar.leader;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * How late the threads of this process are woken, which is what costs a master its lease on a busy
 * machine. It says for how long a master that has lost it may try to win it again. One thread
 * measures, any may ask.
 */
final class PauseDetector {
  private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** A sign of life goes through so many threads and back, in several processes. */
  private static final int STEPS = 10;

  /** By then others have elected another: this process was stopped, and not only slow. */
  private static final long STOPPED_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Of the longest delay a half is left after some ten seconds. */
  private static final double FADES = 0.993;

  private long last;
  private double longest;

  /** Begins to measure now. */
  PauseDetector(long now) {
    last = now;
  }

  /** Measures on a thread of its own, until the latch opens. */
  void measureUntil(CountDownLatch end) {
    Thread thread =
        new Thread(
            () -> {
              try {
                while (!end.await(PERIOD_NANOS, TimeUnit.NANOSECONDS)) {
                  woken(System.nanoTime());
                }
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            },
            "leader-delays");
    thread.setDaemon(true);
    thread.start();
  }

  /** A thread that was to be woken a period after the last time is awake now. */
  synchronized void woken(long now) {
    longest = Math.max(longest * FADES, now - last - PERIOD_NANOS);
    last = now;
  }

  /**
   * Nothing to speak of on a quiet machine; {@code most} at the most.
   *
   * @param now by which the thread that measures may be late itself
   */
  synchronized Duration patience(Duration most, long now) {
    double worst = Math.max(longest, now - last - PERIOD_NANOS);
    if (worst > STOPPED_NANOS) {
      return Duration.ZERO;
    }
    Duration wanted = Duration.ofNanos((long) (STEPS * Math.max(0, worst)));
    return wanted.compareTo(most) < 0 ? wanted : most;
  }
}
