package io.registrar.internal.base.thread;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Writes lines of the log for threads that must not wait for a logger, which blocks on a full pipe
 * or a hung disk. A master that waited between winning the lease and leading would keep all others
 * from leading too.
 *
 * <p>A process has one logger, and so one thread here, which keeps the lines in order.
 */
public final class Reports {
  /** Beyond this, the logger is stuck, and further lines are dropped. */
  private static final int MOST_WAITING = 10_000;

  private static final Duration WRITTEN_WITHIN = Duration.ofSeconds(1);

  private static final Executor THREAD =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(MOST_WAITING),
          task -> Daemons.unstarted("registrar-report", task),
          new ThreadPoolExecutor.DiscardPolicy());

  private Reports() {}

  /**
   * Does not block.
   *
   * @param line calls a logger, with values that do not change
   */
  public static void add(Runnable line) {
    THREAD.execute(line);
  }

  /** Gives the lines so far a second, for a caller after which the process may exit. */
  public static void awaitWritten() {
    CountDownLatch written = new CountDownLatch(1);
    add(written::countDown);
    boolean interrupted = Thread.interrupted(); // an earlier interrupt must not cost the lines
    try {
      boolean unused = written.await(WRITTEN_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
