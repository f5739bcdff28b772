package io.registrar.tck;

import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.MachineLoad;
import io.registrar.tck.fault.internal.MachineTooBusy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts how often a race has really happened, so that its test goes on until it has. Thread-safe.
 */
final class Occurrences {
  private static final int WANTED = 5;

  private final Deadline search = Deadline.after(Duration.ofSeconds(10));
  private final MachineLoad load = MachineLoad.watch();
  private final AtomicInteger count = new AtomicInteger();
  private final AtomicInteger running = new AtomicInteger();

  void add() {
    count.incrementAndGet();
  }

  /** Makes a call when all racers have arrived, and counts it if another is under way. */
  <T> T race(CountDownLatch racers, Callable<T> call) throws Exception {
    racers.countDown();
    // Threads that sleep on a latch wake one by one, too far apart for quick calls to meet.
    long began = System.nanoTime();
    while (racers.getCount() > 0 && System.nanoTime() - began < 2_000_000) {
      Thread.onSpinWait();
    }
    racers.await();
    if (running.incrementAndGet() > 1) {
      add();
    }
    try {
      return call.call();
    } finally {
      running.decrementAndGet();
    }
  }

  /** Whether the test should try again. */
  boolean areTooFew() {
    return count.get() < WANTED && !search.hasPassed();
  }

  /** Ends the test without a verdict, for this reason, if the race never happened. */
  void requireAny(String reason) {
    if (count.get() == 0) {
      Optional<String> starved = load.starvation();
      if (starved.isPresent()) {
        throw new MachineTooBusy(starved.get() + ", and " + reason + "; repeat the test");
      }
      throw NotApplicable.notDecided(reason);
    }
  }
}
