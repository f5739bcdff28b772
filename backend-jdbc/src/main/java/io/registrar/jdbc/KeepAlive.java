package io.registrar.jdbc;

import io.registrar.internal.Daemons;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A thread that probes a session's idle connection until it is stopped. */
final class KeepAlive {
  private final CountDownLatch ended = new CountDownLatch(1);

  /**
   * @param probe the periodic task; returns the delay until its next run
   */
  KeepAlive(String name, Supplier<Duration> probe) {
    Daemons.start("registrar-jdbc-keep-alive-" + name, () -> run(probe));
  }

  private void run(Supplier<Duration> probe) {
    try {
      Duration pause = Duration.ZERO;
      while (!ended.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
        pause = probe.get();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Idempotent; does not wait for a running probe. */
  void end() {
    ended.countDown();
  }
}
