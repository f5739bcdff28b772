package io.registrar.internal.base.thread;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.LoggerFactory;

/** Creates named daemon threads, so that no background work keeps a process from exiting. */
public final class Daemons {
  private Daemons() {}

  /** A thread that is not started yet. */
  public static Thread unstarted(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    thread.setUncaughtExceptionHandler(Daemons::failed);
    return thread;
  }

  /**
   * The JDK would only print it. An application's own handler may end the process, so it is last.
   */
  private static void failed(Thread thread, Throwable failure) {
    try {
      LoggerFactory.getLogger(Daemons.class)
          .error("the thread {} has failed", thread.getName(), failure);
    } finally {
      Thread.UncaughtExceptionHandler applications = Thread.getDefaultUncaughtExceptionHandler();
      if (applications != null) {
        applications.uncaughtException(thread, failure);
      }
    }
  }

  /** Runs the task on a new thread. */
  public static Thread start(String name, Runnable task) {
    Thread thread = unstarted(name, task);
    thread.start();
    return thread;
  }

  /** For a pool whose threads all have this name. */
  public static ThreadFactory named(String name) {
    ContextLoader owners = ContextLoader.current();
    return task -> owners.giveTo(unstarted(name, task));
  }

  /** For a pool whose threads are {@code name-1}, {@code name-2} and so on. */
  public static ThreadFactory numbered(String name) {
    AtomicInteger made = new AtomicInteger();
    ContextLoader owners = ContextLoader.current();
    return task -> owners.giveTo(unstarted(name + "-" + made.incrementAndGet(), task));
  }

  /** A throwable whose stack is that of a thread which is stuck. */
  public static Throwable whereIs(Thread stuck, long seconds) {
    Throwable where =
        new Throwable(
            "the thread " + stuck.getName() + " has been here for about " + seconds + " seconds");
    where.setStackTrace(stuck.getStackTrace());
    return where;
  }

  /** A scheduler with one thread. A periodic task that throws is logged, and runs again. */
  public static ScheduledExecutorService scheduler(String name) {
    return scheduler(named(name));
  }

  /** As {@link #scheduler(String)}, for an owner that names the thread or sets policies. */
  public static ScheduledThreadPoolExecutor scheduler(ThreadFactory thread) {
    return new SurvivingScheduler(thread);
  }
}
