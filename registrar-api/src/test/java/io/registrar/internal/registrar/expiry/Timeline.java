package io.registrar.internal.registrar.expiry;

import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The true time of a simulation, in milliseconds, and what is to happen in it. */
final class Timeline {
  private static final Instant BEGIN = Instant.parse("2030-01-01T00:00:00Z");

  private final PriorityQueue<Planned> planned =
      new PriorityQueue<>(Comparator.comparingLong(Planned::at).thenComparingLong(Planned::number));
  private long now;
  private long numbers;
  private boolean late;

  private record Planned(long at, long number, Runnable action) {}

  long now() {
    return now;
  }

  Instant instant() {
    return BEGIN.plusMillis(now);
  }

  void after(long millis, Runnable action) {
    planned.add(new Planned(now + millis, numbers++, action));
  }

  /** Runs an action after each of these pauses, until the term ends. */
  void repeat(LongSupplier pause, Runnable action) {
    after(
        pause.getAsLong(),
        () -> {
          action.run();
          repeat(pause, action);
        });
  }

  void runUntil(BooleanSupplier done) {
    while (!done.getAsBoolean()) {
      Planned next = planned.remove();
      late = next.at < now;
      now = Math.max(now, next.at);
      next.action.run();
    }
  }

  /** Stops the process: what is planned for this time happens at its end. */
  void freeze(long millis) {
    now += millis;
  }

  /** Whether the running action was planned for a time at which the process stood still. */
  boolean isLate() {
    return late;
  }

  /** Drops what a term had planned, and lets time pass. */
  void skip(long millis) {
    planned.clear();
    now += millis;
  }
}
