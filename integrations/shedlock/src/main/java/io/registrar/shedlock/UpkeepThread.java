package io.registrar.shedlock;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A thread that repeats a check until it is closed, whatever the check or the log throws. It logs a
 * failure at most once a minute. An integration cannot use the library's internal scheduler.
 */
final class UpkeepThread implements AutoCloseable {
  private final Logger log;
  private final Runnable check;
  private final Thread thread;
  private volatile boolean closed;

  // Confined to the thread.
  private @Nullable Throwable unlogged;
  private long quietUntil = System.nanoTime();

  UpkeepThread(String name, Duration pause, Logger log, Runnable check) {
    this.log = log;
    this.check = check;
    long nanos = pause.toNanos();
    thread = new Thread(() -> repeat(nanos), name);
    thread.setDaemon(true);
  }

  void start() {
    thread.start();
  }

  private void repeat(long pauseNanos) {
    while (!closed) {
      try {
        check.run();
      } catch (Throwable e) { // other JVM languages throw checked exceptions undeclared
        unlogged = System.nanoTime() - quietUntil >= 0 ? e : null;
      }
      if (unlogged != null && logs(unlogged)) {
        unlogged = null;
        quietUntil = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
      }
      Thread.interrupted(); // a stray interrupt would end every pause at once
      LockSupport.parkNanos(pauseNanos);
    }
  }

  private boolean logs(Throwable failure) {
    try {
      log.error("a periodic task of {} has failed, and will run again", thread.getName(), failure);
      return true;
    } catch (RuntimeException | Error heapStillFull) {
      return false;
    }
  }

  /** Does not wait for a check that is under way. */
  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
  }
}
