package io.registrar.internal.base.thread;

import java.time.Duration;

/** A pause that doubles with each use, up to a limit. Not thread-safe. */
public final class GrowingPause {
  /** The first pause of {@link #forTakeover}. */
  public static final Duration FIRST = Duration.ofMillis(250);

  private final Duration first;
  private final Duration longest;
  private Duration next;

  public GrowingPause(Duration first, Duration longest) {
    this.first = first;
    this.longest = longest;
    this.next = first;
  }

  /** For retries during which the cluster may have no leader, so its limit is low. */
  public static GrowingPause forTakeover() {
    return new GrowingPause(FIRST, Duration.ofSeconds(2));
  }

  public Duration next() {
    Duration now = next;
    Duration twice = now.multipliedBy(2);
    next = twice.compareTo(longest) < 0 ? twice : longest;
    return now;
  }

  public void reset() {
    next = first;
  }
}
