package io.registrar.tck;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.tck.fault.Deadline;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;

/** A test's background threads, all stopped when it ends. */
final class Workers implements AutoCloseable {
  /** How long to wait for a background thread. */
  static final Duration WAIT = Duration.ofSeconds(30);

  private final ExecutorService threads =
      Executors.newCachedThreadPool(Daemons.named("tck-worker"));

  <T> Future<T> start(Callable<T> task) {
    return threads.submit(task);
  }

  /** Returns once the task has begun. */
  <T> Future<T> startAndAwait(Callable<T> task) throws Exception {
    return start(task, (thread, call) -> true);
  }

  /** Returns once the task has ended, or was seen to wait fifty times: for 100 ms or more. */
  <T> Future<T> startWaiting(Callable<T> task) throws Exception {
    AtomicInteger seen = new AtomicInteger();
    // A task that polls without a pause is never seen to wait, and needs nobody to wake it.
    Deadline polling = Deadline.after(Duration.ofSeconds(2));
    return start(
        task,
        (thread, call) ->
            call.isDone()
                || polling.hasPassed()
                || (waits(thread) && seen.incrementAndGet() >= 50));
  }

  private <T> Future<T> start(Callable<T> task, BiPredicate<Thread, Future<T>> ready)
      throws Exception {
    CompletableFuture<Thread> begun = new CompletableFuture<>();
    Future<T> call =
        start(
            () -> {
              begun.complete(Thread.currentThread());
              return task.call();
            });
    Thread thread = result(begun);
    Deadline.after(WAIT).await("a call beside the test begins", () -> ready.test(thread, call));
    return call;
  }

  /** A thread that waits for a socket counts as runnable, and is in a native method. */
  private static boolean waits(Thread thread) {
    if (thread.getState() != Thread.State.RUNNABLE) {
      return true;
    }
    StackTraceElement[] stack = thread.getStackTrace();
    return stack.length > 0 && stack[0].isNativeMethod();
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
