package io.registrar.jdbc.internal.session;

import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.SurvivingTask;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that repeats a probe until it is stopped. */
public final class PeriodicProbe {
  private static final Logger LOG = LoggerFactory.getLogger(PeriodicProbe.class);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

  private final CountDownLatch ended = new CountDownLatch(1);
  private final DeduplicatedWarning warning = new DeduplicatedWarning(LOG);

  /**
   * @param probe the periodic task; returns the delay until its next run
   */
  public PeriodicProbe(String name, Duration first, Supplier<Duration> probe) {
    Daemons.start("registrar-jdbc-" + name, SurvivingTask.loop(() -> run(first, probe)));
  }

  private void run(Duration first, Supplier<Duration> probe) {
    try {
      Duration pause = first;
      while (!ended.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
        pause = runOnce(probe);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Duration runOnce(Supplier<Duration> probe) {
    try {
      Duration pause = probe.get();
      warning.ended("the periodic check of the database works again");
      return pause;
    } catch (RuntimeException e) {
      warning.warn("a periodic check of the database has failed, and will be repeated", e);
      return AFTER_FAILURE;
    }
  }

  /** Idempotent; does not wait for a running probe. */
  public void end() {
    ended.countDown();
  }
}
