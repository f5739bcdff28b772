package io.registrar.tck;

import io.registrar.internal.Daemons;
import io.registrar.tck.fault.Deadline;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A test's background threads, all stopped when it ends. */
final class Workers implements AutoCloseable {
  /** How long to wait for a background thread. */
  static final Duration WAIT = Duration.ofSeconds(30);

  private final ExecutorService threads =
      Executors.newCachedThreadPool(Daemons.named("tck-worker"));

  <T> Future<T> start(Callable<T> task) {
    return threads.submit(task);
  }

  /** Waits with a deadline, and returns the task's result or rethrows its exception. */
  static <T> T result(Future<T> task) throws Exception {
    try {
      return task.get(Deadline.scaled(WAIT).toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Exception cause) {
        throw cause;
      }
      throw new AssertionError("beside the test: " + e.getCause(), e.getCause());
    } catch (TimeoutException e) {
      throw new AssertionError("a call beside the test has not ended within " + WAIT, e);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
