package io.registrar.internal.registrar.calls;

import io.registrar.internal.base.thread.Daemons;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one task on a thread of its own, and abandons it if the watcher gives up one of its calls. A
 * call into a hung disk can be neither interrupted nor timed out, and its caller may hold a lease.
 *
 * @param <E> the exception of the task, and of its abandonment
 */
public final class HangGuard<E extends Exception> {
  private static final Logger LOG = LoggerFactory.getLogger(HangGuard.class);

  private final ForeignCalls calls;
  private final Function<ForeignCall, E> overdue;
  private final CallSlot slot;
  private volatile boolean abandoned;

  /** A call that may block. */
  @FunctionalInterface
  public interface Call<T, X extends Exception> {
    T make() throws X;
  }

  /**
   * @param overdue creates the exception that {@link #run} throws for a call that is given up
   */
  public HangGuard(ForeignCalls calls, Function<ForeignCall, E> overdue) {
    this.calls = calls;
    this.overdue = overdue;
    this.slot = calls.awaitedSlot();
  }

  /** Runs a single blocking call as the task. */
  public <T> T runOne(String thread, CallSite place, Duration timeout, Call<T, E> call) throws E {
    return run(thread, () -> watch(place, timeout, call), late -> {}, false);
  }

  /**
   * Runs the task and waits for it. Interrupts are passed on to it.
   *
   * @param release disposes of a result that arrives after the task was abandoned
   * @param limited whether to abandon the task also when a call on a thread that nobody waits for
   *     exceeds the operation time limit
   */
  public <T> T run(String thread, Call<T, E> task, Consumer<T> release, boolean limited) throws E {
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable unwatch = calls.watcher.every(CallWatcher.PERIOD, () -> check(result, limited));
    boolean interrupted = false;
    try {
      Thread worker = Daemons.start(thread, () -> work(task, result, release));
      while (true) {
        try {
          return result.get(CallWatcher.PERIOD.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
          interrupted = true;
          worker.interrupt();
        } catch (TimeoutException e) {
          if (!worker.isAlive() && !result.isDone()) { // as when the heap is full
            throw new IllegalStateException(
                "the thread " + thread + " has died without a result", e);
          }
        } catch (ExecutionException e) {
          throw failure(e.getCause());
        }
      }
    } finally {
      unwatch.run();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Makes a blocking call from within the task. An abandoned task makes no further call, so one
   * that wakes up late fences nobody.
   */
  public <T, X extends Exception> T watch(CallSite place, Duration timeout, Call<T, X> call)
      throws X {
    if (abandoned) {
      throw new CancellationException("abandoned after an earlier call hung");
    }
    slot.enter(place, Thread.currentThread(), timeout);
    try {
      return call.make();
    } catch (RuntimeException | Error e) {
      calls.threw(place, e);
      throw e;
    } finally {
      slot.leave();
    }
  }

  /** As {@link #watch}, for the last call of a failed task; an abandoned task makes it too. */
  public void cleanUp(Duration timeout, Runnable call) {
    slot.enter(CallSite.STORAGE, Thread.currentThread(), timeout);
    call.run();
  }

  private <T> void work(Call<T, E> task, CompletableFuture<T> result, Consumer<T> release) {
    try (slot) {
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

  /**
   * Abandons the task if a call is overdue. Avoids {@link CallSlot#giveUp}, which would make the
   * call throw when it returns, so that its result, such as a session, would never be released.
   */
  private void check(CompletableFuture<?> result, boolean limited) {
    ForeignCall call = slot.overdue();
    call = call == null && limited ? calls.watcher.beyondLimit().orElse(null) : call;
    if (call != null) {
      abandoned = true;
      result.completeExceptionally(overdue.apply(call));
      slot.awaitNoLonger();
    }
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
