package io.registrar.campaign.embedder;

import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A clock that stands still while this process is paused, and is never fast. */
final class RunningTime {
  private static final long TICK_MILLIS = 50;

  private final AtomicLong millis = new AtomicLong();

  /** Runs until the process ends. */
  RunningTime() {
    Executors.newSingleThreadScheduledExecutor()
        .scheduleWithFixedDelay(
            () -> millis.addAndGet(TICK_MILLIS), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  long millis() {
    return millis.get();
  }
}
