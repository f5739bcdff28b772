package io.registrar.spi.support;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * [For backend authors] Waiting that an interrupt does not cut short (rule 5.4). The thread's
 * interrupt flag is set again on return.
 */
public final class Uninterruptibly {
  /** A wait with a timeout, such as {@code lock::tryLock} or {@code latch::await}. */
  @FunctionalInterface
  public interface TimedWait {
    /** Waits at most this long, which may be 0, and returns whether the awaited event happened. */
    boolean await(long time, TimeUnit unit) throws InterruptedException;
  }

  private Uninterruptibly() {}

  /**
   * Repeats a wait, with the time left, until it returns true or the deadline has passed. It is
   * tried at least once.
   *
   * @return false if the deadline passed first
   */
  public static boolean await(Deadline deadline, TimedWait wait) {
    boolean interrupted = Thread.interrupted();
    try {
      while (true) {
        try {
          if (wait.await(deadline.leftNanos(), TimeUnit.NANOSECONDS)) {
            return true;
          }
        } catch (InterruptedException e) {
          interrupted = true;
        }
        if (deadline.hasPassed()) {
          return false;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Waits for a thread to end.
   *
   * @return false if the deadline passed first
   */
  public static boolean join(Deadline deadline, Thread thread) {
    return await(
        deadline,
        (time, unit) -> {
          unit.timedJoin(thread, time);
          return !thread.isAlive();
        });
  }

  /**
   * Waits for the result of a future.
   *
   * @throws TimeoutException if the deadline passed first
   */
  public static <T> T get(Deadline deadline, Future<T> future)
      throws ExecutionException, TimeoutException {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return future.get(deadline.leftNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Pauses, such as before another attempt. */
  public static void sleep(Duration pause) {
    await(
        Deadline.after(pause),
        (time, unit) -> {
          unit.sleep(time);
          return false;
        });
  }
}
