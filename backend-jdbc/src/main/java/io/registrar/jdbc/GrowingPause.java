package io.registrar.jdbc;

import java.time.Duration;

/** The pauses between logins that fail. Not thread-safe. */
final class GrowingPause {
  static final Duration FIRST = Duration.ofMillis(250);

  /** Short, because the cluster may have no leader meanwhile. */
  private static final Duration LONGEST = Duration.ofSeconds(2);

  private Duration next = FIRST;

  Duration next() {
    Duration now = next;
    Duration twice = now.multipliedBy(2);
    next = twice.compareTo(LONGEST) < 0 ? twice : LONGEST;
    return now;
  }

  void reset() {
    next = FIRST;
  }
}
