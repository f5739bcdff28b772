package io.registrar.spring.internal.forward;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Limits the server's threads that wait for a leader or its answer, so that the others serve reads
 * and probes. Thread-safe.
 */
final class WaitingWrites {
  /** While the leader answers, a burst beyond the limit waits its turn instead of failing. */
  private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final int SERVER_THREADS = 200;
  private static final int WITH_VIRTUAL_THREADS = 1_000;

  private final int limit;
  private final Semaphore places;
  private volatile long lastProgress = System.nanoTime();

  WaitingWrites(int limit) {
    this.limit = limit;
    this.places = new Semaphore(limit, true);
  }

  /** Half of the server's threads. */
  static int defaultLimit(Environment settings) {
    boolean virtual = settings.getProperty("spring.threads.virtual.enabled", Boolean.class, false);
    if (virtual && Runtime.version().feature() >= 21) {
      return WITH_VIRTUAL_THREADS;
    }
    int usual =
        ClassUtils.isPresent("io.undertow.Undertow", null)
            ? 8 * Math.max(2, Runtime.getRuntime().availableProcessors())
            : SERVER_THREADS;
    int threads =
        Stream.of("tomcat.threads.max", "jetty.threads.max", "undertow.threads.worker")
            .map(name -> Binder.get(settings).bind("server." + name, Integer.class))
            .filter(BindResult::isBound)
            .mapToInt(BindResult::get)
            .min()
            .orElse(usual);
    return Math.max(1, threads / 2);
  }

  /** Whether the caller may wait. If so, {@link #leave} must follow. */
  boolean enter() throws InterruptedException {
    if (places.availablePermits() == limit) {
      lastProgress = System.nanoTime();
    }
    return places.tryAcquire(
        lastProgress + STALLED_NANOS - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  /** Notes that the leader has answered a request. */
  void leaderAnswered() {
    lastProgress = System.nanoTime();
  }

  void leave() {
    places.release();
  }
}
