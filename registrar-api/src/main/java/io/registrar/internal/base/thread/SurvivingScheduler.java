package io.registrar.internal.base.thread;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs a periodic task's failure and runs it again. The JDK would end its schedule in silence. */
final class SurvivingScheduler extends ScheduledThreadPoolExecutor {
  private static final Logger LOG = LoggerFactory.getLogger(SurvivingScheduler.class);

  SurvivingScheduler(ThreadFactory threads) {
    super(1);
    // A full heap can end the thread as it waits, and then defeat the JDK's one try to replace it.
    Runnable replace = OutOfMemory.retrying(this::prestartCoreThread);
    setThreadFactory(worker -> threads.newThread(() -> runBoth(worker, replace)));
  }

  private static void runBoth(Runnable first, Runnable second) {
    try {
      first.run();
    } finally {
      second.run();
    }
  }

  /** Also serves {@code execute}. The JDK would keep a failure in a future that nobody reads. */
  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return super.schedule(() -> runOnce(task), delay, unit);
  }

  private void runOnce(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      if (!isShutdown()) {
        LOG.error("a task of {} has failed", Thread.currentThread().getName(), e);
      }
      throw e;
    }
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long first, long delay, TimeUnit unit) {
    return super.scheduleWithFixedDelay(new SurvivingTask(task), first, delay, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long first, long period, TimeUnit unit) {
    return super.scheduleAtFixedRate(new SurvivingTask(task), first, period, unit);
  }
}
