package io.registrar.internal;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs a periodic task's failure and runs it again. The JDK would end its schedule in silence. */
final class SurvivingScheduler extends ScheduledThreadPoolExecutor {
  private static final Logger LOG = LoggerFactory.getLogger(SurvivingScheduler.class);

  /** Of failures in a row, one in this many is logged. */
  private static final int REMINDER = 60;

  SurvivingScheduler(String name) {
    super(1, Daemons.named(name));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long first, long delay, TimeUnit unit) {
    return super.scheduleWithFixedDelay(new Surviving(task), first, delay, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long first, long period, TimeUnit unit) {
    return super.scheduleAtFixedRate(new Surviving(task), first, period, unit);
  }

  private static final class Surviving implements Runnable {
    private final Runnable task;
    private final Runnable log = OutOfMemory.retrying(this::logFailure);
    private @Nullable Throwable failure;
    private long inARow;

    Surviving(Runnable task) {
      this.task = task;
    }

    @Override
    public void run() {
      try {
        task.run();
        inARow = 0;
      } catch (Throwable e) { // other JVM languages throw checked exceptions undeclared
        if (inARow++ % REMINDER == 0) {
          failure = e;
          log.run();
        }
      }
    }

    private void logFailure() {
      LOG.error(
          "a periodic task of {} has failed, and will run again (failures in a row: {})",
          Thread.currentThread().getName(),
          inARow,
          failure);
      failure = null;
    }
  }
}
