package io.registrar.internal;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one task on a thread of its own, and abandons it if one of its blocking calls overruns. A
 * call into a hung disk can be neither interrupted nor timed out, and its caller may hold a lease.
 *
 * @param <E> the exception of the task, and of its abandonment
 */
public final class HangGuard<E extends Exception> {
  /** Added to a call's timeout, so that a call that keeps to it reports its own failure. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private static final Logger LOG = LoggerFactory.getLogger(HangGuard.class);
  private static final long POLL_MILLIS = 100;

  private volatile @Nullable Watched<E> current;
  private volatile boolean abandoned;
  private Supplier<Optional<E>> otherReason = Optional::empty;

  /** A call that may block. */
  @FunctionalInterface
  public interface Call<T, X extends Exception> {
    T make() throws X;
  }

  private record Watched<E>(long begun, Duration limit, Function<Duration, E> overdue) {}

  /** Runs a single blocking call as the task. */
  public static <T, E extends Exception> T limit(
      String thread, Duration timeout, Function<Duration, E> overdue, Call<T, E> call) throws E {
    HangGuard<E> guard = new HangGuard<>();
    return guard.run(thread, () -> guard.watch(timeout, overdue, call), late -> {});
  }

  /** Has the task also abandoned when this gives a reason. To be called before {@link #run}. */
  public void abandonIf(Supplier<Optional<E>> reason) {
    otherReason = reason;
  }

  /**
   * Runs the task and waits for it. Interrupts are passed on to it.
   *
   * @param release disposes of a result that arrives after the task was abandoned
   */
  public <T> T run(String thread, Call<T, E> task, Consumer<T> release) throws E {
    CompletableFuture<T> result = new CompletableFuture<>();
    Thread worker = Daemons.start(thread, () -> work(task, result, release));
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return result.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
          interrupted = true;
          worker.interrupt();
        } catch (TimeoutException e) {
          abandonIfOverdue(result);
          if (!worker.isAlive() && !result.isDone()) { // as when the heap is full
            throw new IllegalStateException(
                "the thread " + thread + " has died without a result", e);
          }
        } catch (ExecutionException e) {
          throw failure(e.getCause());
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Makes a blocking call from within the task. An abandoned task makes no further call, so one
   * that wakes up late fences nobody.
   *
   * @param overdue creates the exception that {@link #run} throws if the call overruns its timeout
   */
  public <T, X extends Exception> T watch(
      Duration timeout, Function<Duration, E> overdue, Call<T, X> call) throws X {
    if (abandoned) {
      throw new CancellationException("abandoned after an earlier call hung");
    }
    current = new Watched<>(System.nanoTime(), timeout.plus(GRACE), overdue);
    try {
      return call.make();
    } finally {
      current = null;
    }
  }

  /** As {@link #watch}, for the last call of a failed task; an abandoned task makes it too. */
  public void cleanUp(Duration timeout, Function<Duration, E> overdue, Runnable call) {
    current = new Watched<>(System.nanoTime(), timeout.plus(GRACE), overdue);
    call.run();
  }

  private <T> void work(Call<T, E> task, CompletableFuture<T> result, Consumer<T> release) {
    try {
      T value = task.make();
      if (!result.complete(value)) {
        release.accept(value);
      }
    } catch (Exception | Error e) {
      if (!result.completeExceptionally(e)) {
        LOG.debug("an abandoned task has ended", e);
      }
    }
  }

  private void abandonIfOverdue(CompletableFuture<?> result) {
    Watched<E> call = current;
    if (call != null
        && Duration.ofNanos(System.nanoTime() - call.begun()).compareTo(call.limit()) > 0) {
      abandoned = true;
      result.completeExceptionally(call.overdue().apply(call.limit()));
    }
    otherReason
        .get()
        .ifPresent(
            why -> {
              abandoned = true;
              result.completeExceptionally(why);
            });
  }

  @SuppressWarnings("unchecked") // the task throws no other checked exception
  private E failure(@Nullable Throwable cause) {
    if (cause instanceof RuntimeException fault) {
      throw fault;
    } else if (cause instanceof Error error) {
      throw error;
    }
    return (E) Objects.requireNonNull(cause);
  }
}
