package io.registrar.internal.elector.term;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Counts and times an elector's terms. Thread-safe. */
public final class Terms {
  private final Instant started = Instant.now();

  /** By reason, how many terms have ended. */
  private final Map<Enum<?>, Long> ended = new HashMap<>();

  /** How many terms have begun. */
  private long begun;

  private Instant since = started;
  private boolean starting = true;

  /** When the last term ended, or else when the elector started, by {@link System#nanoTime}. */
  private long endedAt = System.nanoTime();

  private Duration lastGap = Duration.ZERO;

  /** Notes that the master has become a standby. */
  public synchronized void standBy() {
    starting = false;
    since = Instant.now();
  }

  public synchronized void begin() {
    begun++;
    since = Instant.now();
    lastGap = Duration.ofNanos(System.nanoTime() - endedAt);
  }

  public synchronized void end(Enum<?> reason) {
    ended.merge(reason, 1L, Long::sum);
    endedAt = System.nanoTime();
    standBy();
  }

  /** When the elector started. */
  public Instant started() {
    return started;
  }

  /** Whether the master has neither stood by nor ended a term yet. */
  public synchronized boolean isStarting() {
    return starting;
  }

  /** When the role last changed. */
  public synchronized Instant since() {
    return since;
  }

  /** The time between the latest term and the one before. */
  public synchronized Duration lastGap() {
    return lastGap;
  }

  public synchronized long begun() {
    return begun;
  }

  public synchronized long ended(Enum<?> reason) {
    return ended.getOrDefault(reason, 0L);
  }
}
