package io.registrar.internal.base.thread;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A task that never throws, and logs its failures at most once a minute. What a full heap keeps
 * from the log is logged later. Create it in advance, and run it on one thread at a time.
 */
public final class SurvivingTask implements Runnable {
  /** Operators know the message by this logger. */
  private static final Logger LOG = LoggerFactory.getLogger(SurvivingScheduler.class);

  private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** A loop may not come back here for long, so it waits this many first pauses for the log. */
  private static final int TRIES_TO_LOG = 40;

  private final Runnable task;
  private @Nullable Throwable unlogged;
  private long failures;
  private long quietUntil = System.nanoTime();

  public SurvivingTask(Runnable task) {
    this.task = task;
  }

  /** Runs a thread's loop until it returns, with pauses of up to a second after failures. */
  public static Runnable loop(Runnable loop) {
    return loop(Duration.ofSeconds(1), loop);
  }

  /** The pause doubles with each failure, and is short again after a minute without one. */
  public static Runnable loop(Duration longestPause, Runnable loop) {
    SurvivingTask surviving = new SurvivingTask(loop);
    long longest = longestPause.toNanos();
    return () -> surviving.runUntilItReturns(longest);
  }

  @Override
  public void run() {
    returns();
  }

  private void runUntilItReturns(long longestPause) {
    long pause = FIRST_PAUSE_NANOS;
    for (long began = System.nanoTime(); !returns(); began = System.nanoTime()) {
      pause = System.nanoTime() - began > MINUTE_NANOS ? FIRST_PAUSE_NANOS : pause;
      boolean interrupted = Thread.interrupted(); // or no pause would last
      for (int i = 0; i < TRIES_TO_LOG && unlogged != null; i++) {
        LockSupport.parkNanos(FIRST_PAUSE_NANOS);
        tryToLog();
      }
      LockSupport.parkNanos(pause);
      pause = Math.min(2 * pause, longestPause);
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private boolean returns() {
    try {
      task.run();
      return true;
    } catch (Throwable e) { // other JVM languages throw checked exceptions undeclared
      failures++;
      unlogged = unlogged == null && System.nanoTime() - quietUntil >= 0 ? e : unlogged;
      return false;
    } finally {
      tryToLog();
    }
  }

  private void tryToLog() {
    Throwable failure = unlogged;
    if (failure != null && (logs(failure, failure) || logs(failure, null))) {
      unlogged = null;
      quietUntil = System.nanoTime() + MINUTE_NANOS;
    }
  }

  /** The stack is left out if it is what cannot be printed. */
  private boolean logs(Throwable failure, @Nullable Throwable stack) {
    try {
      LOG.error(
          "a periodic task of {} has failed with {}, and will run again (failures so far: {})",
          Thread.currentThread().getName(),
          failure.getClass().getName(),
          failures,
          stack);
      return true;
    } catch (Throwable stillFailing) {
      return false;
    }
  }
}
