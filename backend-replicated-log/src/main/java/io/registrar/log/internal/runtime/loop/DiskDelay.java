package io.registrar.log.internal.runtime.loop;

import java.time.Duration;

/**
 * How long this member's disk has lately taken to make a write durable. Times are those of {@link
 * System#nanoTime}. Thread-safe.
 */
public final class DiskDelay {
  /** For how long a slow write is still reported. */
  private static final long MEMORY_NANOS = Duration.ofSeconds(5).toNanos();

  private boolean writing;
  private long began;
  private long slowest;
  private long slowestEnded;

  public synchronized void begin(long now) {
    writing = true;
    began = now;
  }

  public synchronized void end(long now) {
    writing = false;
    if (now - began >= remembered(now)) {
      slowest = now - began;
      slowestEnded = now;
    }
  }

  /** The longest of the recent writes and the one that is under way. */
  public synchronized Duration longest(long now) {
    return Duration.ofNanos(Math.max(remembered(now), writing ? now - began : 0));
  }

  private long remembered(long now) {
    return now - slowestEnded < MEMORY_NANOS ? slowest : 0;
  }
}
