package io.registrar.internal.expiry;

import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/** The true time of a simulation, in milliseconds, and what is to happen in it. */
final class Timeline {
  private static final Instant BEGIN = Instant.parse("2030-01-01T00:00:00Z");

  private final PriorityQueue<Planned> planned =
      new PriorityQueue<>(Comparator.comparingLong(Planned::at).thenComparingLong(Planned::number));
  private long now;
  private long numbers;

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

  void runUntil(BooleanSupplier done) {
    while (!done.getAsBoolean()) {
      Planned next = planned.remove();
      now = next.at;
      next.action.run();
    }
  }

  /** Drops what a term had planned, and lets time pass. */
  void skip(long millis) {
    planned.clear();
    now += millis;
  }
}
