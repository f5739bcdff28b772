package io.registrar.campaign.embedder;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Shows that this process runs. What lies between two beats beyond the period, it stood still. */
public final class Pulse {
  public static final Duration PERIOD = Duration.ofMillis(50);

  private Pulse() {}

  /** Reports the monotonic clock until the process ends. */
  static void start(LongConsumer out) {
    Executors.newSingleThreadScheduledExecutor()
        .scheduleWithFixedDelay(
            () -> out.accept(System.nanoTime()), 0, PERIOD.toNanos(), TimeUnit.NANOSECONDS);
  }
}
