package io.registrar.shedlock;

import io.registrar.Registrar;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * For how long a {@code cron} turn waits for the made-up runs before it. Guarded by its {@link
 * MissedTurns}.
 */
final class TurnOrder {
  /** For this long after a lead has begun, punctual turns take their place behind missed ones. */
  static final Duration CATCHING_UP = Duration.ofMinutes(1);

  /** By lock, the made-up run that is with the scheduler or under way. */
  private final Map<String, Run> runs = new HashMap<>();

  private @Nullable Registrar term;
  private Instant ledSince = Instant.MIN;

  private record Run(Instant due, Instant began) {
    /** A run that never ends must not delay the turns of a later outage. */
    boolean holdsUp(Instant later, Instant now) {
      return due.isBefore(later)
          && later.isBefore(began.plus(CATCHING_UP))
          && now.isBefore(began.plus(Duration.between(due, later)));
    }
  }

  @SuppressWarnings("ReferenceEquality") // each term has a registrar of its own
  void leadsIn(Registrar current, Instant now) {
    if (current != term) {
      term = current;
      ledSince = now;
    }
  }

  Instant ledSince() {
    return ledSince;
  }

  Instant caughtUpBy() {
    return ledSince.plus(CATCHING_UP);
  }

  void scheduled(String lock, Instant due, Instant now) {
    runs.put(lock, new Run(due, now));
  }

  void began(String lock, Instant now) {
    runs.computeIfPresent(lock, (any, run) -> new Run(run.due, now));
  }

  void ended(String lock) {
    runs.remove(lock);
  }

  /** Whether an earlier run has not yet had the time that it would have had if punctual. */
  boolean holdsUp(Instant due, Instant now) {
    return runs.values().stream().anyMatch(run -> run.holdsUp(due, now));
  }
}
