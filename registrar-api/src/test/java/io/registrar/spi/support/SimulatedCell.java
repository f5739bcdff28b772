package io.registrar.spi.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A cell whose tag is its content, behind a network, in simulated time. */
final class SimulatedCell {
  static final long MS = 1_000_000;

  /** The longest way to or from the cell without a fault. */
  static final long HOP = 5 * MS;

  enum Weather {
    CALM,
    /** Requests and replies are lost, or late by more than any lease. */
    STORM,
    /** Every write works, and none is answered. */
    MUTE_WRITES
  }

  private record Event(long time, long order, Runnable action) {}

  final Random random;
  Weather weather = Weather.CALM;
  Optional<CellNote> content = Optional.empty();
  long now;
  private long scheduled;
  private final Set<CellNote> sent = new HashSet<>();
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::time).thenComparingLong(Event::order));

  SimulatedCell(long seed) {
    random = new Random(seed * 0x9E3779B97F4A7C15L);
  }

  void after(long delay, Runnable action) {
    events.add(new Event(now + delay, scheduled++, action));
  }

  /** Whether the condition, asked after each event, came true in this time. */
  boolean runUntil(long time, BooleanSupplier condition) {
    long end = now + time;
    while (!condition.getAsBoolean()) {
      if (events.isEmpty() || events.element().time > end) {
        now = end;
        return false;
      }
      Event next = events.remove();
      now = next.time;
      next.action.run();
    }
    return true;
  }

  void read(Consumer<Optional<CellNote>> reply) {
    travel(
        () -> {
          Optional<CellNote> found = content;
          travel(() -> reply.accept(found));
        });
  }

  void swap(Optional<CellNote> expected, CellNote note, Runnable written) {
    assertThat(sent.add(note)).as("a write differs from all others").isTrue();
    travel(
        () -> {
          if (content.equals(expected)) {
            content = Optional.of(note);
            if (weather != Weather.MUTE_WRITES) {
              travel(written);
            }
          }
        });
  }

  private void travel(Runnable arrival) {
    int fate = weather == Weather.STORM ? random.nextInt(20) : Integer.MAX_VALUE;
    if (fate > 0) {
      long most = fate == 1 ? 5000 * MS : fate < 6 ? 600 * MS : HOP;
      after(random.nextLong(most), arrival);
    }
  }
}
