package io.registrar.log.internal.transport.socket;

import io.registrar.internal.base.thread.Daemons;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** The pool of connection threads, which grows on demand. Thread-safe. */
public final class ConnectionThreads {
  private final ExecutorService pool;

  public ConnectionThreads(String name) {
    pool = Executors.newCachedThreadPool(Daemons.numbered(name));
  }

  /**
   * Runs the work on its own thread; false if the pool is closed or the OS is out of threads for
   * now.
   */
  public boolean start(Runnable work) {
    try {
      pool.execute(work);
      return true;
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      return false;
    }
  }

  /** Rejects new work; running work continues. */
  public void close() {
    pool.shutdown();
  }

  /** Waits for running work to finish. */
  public void await(long seconds) throws InterruptedException {
    pool.awaitTermination(seconds, TimeUnit.SECONDS);
  }
}
