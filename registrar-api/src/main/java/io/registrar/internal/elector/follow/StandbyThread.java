package io.registrar.internal.elector.follow;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.elector.standing.StandingEvent;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread that works for a standby until it is stopped. If it ends before, the master's standing
 * learns of it. Once it is stopped, nothing that it reports counts. Thread-safe.
 */
final class StandbyThread {
  private static final Logger LOG = LoggerFactory.getLogger(StandbyThread.class);

  private final StandingCell.Reporter reporter;
  private final StandingEvent ended; // made in advance, for when the heap is full
  private final Thread thread;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private volatile boolean over;

  /**
   * @param work returns when this is stopped
   */
  StandbyThread(String name, StandingCell standing, Runnable work) {
    reporter = standing.reporter();
    ended = new StandingEvent.ThreadEnded(name);
    thread = Daemons.unstarted(name, () -> run(work));
  }

  void start() {
    thread.start();
  }

  private void run(Runnable work) {
    try {
      work.run();
    } catch (Throwable e) { // other JVM languages throw checked exceptions undeclared
      LOG.error("the thread {} has failed", thread.getName(), e);
    } finally {
      over = true;
      report(ended);
    }
  }

  void report(StandingEvent event) {
    reporter.accept(event);
  }

  /** Sleeps, and returns whether the work goes on. */
  boolean pause(Duration length) {
    return !Uninterruptibly.await(Deadline.after(length), stopped::await);
  }

  boolean isStopped() {
    return stopped.getCount() == 0;
  }

  boolean isWorking() {
    return !over && !isStopped();
  }

  /** Does not block. */
  void stop() {
    reporter.close();
    stopped.countDown();
  }

  /** Returns whether it has ended in time. */
  boolean awaitEnd(Duration most) {
    return Uninterruptibly.join(Deadline.after(most), thread);
  }
}
