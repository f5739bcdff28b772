package io.registrar.log.internal.transport.socket;

import java.time.Duration;

/**
 * Times the acknowledgements on one connection, one packet at a time. A peer that has nothing to
 * send acknowledges late, so only the fastest of several shows the round trip. Times are those of
 * {@link System#nanoTime}. Thread-safe.
 */
public final class AckDelay {
  private static final long PERIOD_NANOS = Duration.ofSeconds(5).toNanos();
  private static final int LEAST_SAMPLES = 3;

  private long mark;
  private long sentAt;
  private long last;
  private long periodBegan;
  private int samples;
  private long fastest;
  private long roundTrip;

  /** A packet is written, which ends at this count of bytes. */
  synchronized void sent(long through, long now) {
    if (mark == 0) {
      mark = through;
      sentAt = now;
    }
  }

  synchronized void acknowledged(long through, long now) {
    if (mark == 0 || through < mark) {
      return;
    }
    mark = 0;
    last = now - sentAt;
    if (samples++ == 0) {
      periodBegan = now;
      fastest = last;
    }
    fastest = Math.min(fastest, last);
    roundTrip = Math.min(roundTrip, last);
    if (samples >= LEAST_SAMPLES && now - periodBegan >= PERIOD_NANOS) {
      roundTrip = fastest;
      samples = 0;
    }
  }

  /** The fastest acknowledgement of the last whole period, and since; 0 until there is one. */
  public synchronized Duration roundTrip() {
    return Duration.ofNanos(roundTrip);
  }

  /** How long the last timed packet took, or the present one has taken, whichever is longer. */
  public synchronized Duration latest(long now) {
    return Duration.ofNanos(Math.max(last, mark == 0 ? 0 : now - sentAt));
  }
}
