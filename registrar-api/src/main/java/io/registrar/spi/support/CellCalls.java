package io.registrar.spi.support;

import io.registrar.spi.ClosedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Calls a cell on a few threads of its own, so that a hung call holds no caller. Thread-safe. */
final class CellCalls {
  private static final int THREADS = 8;
  private static final int QUEUED = 1024;

  private final String place;
  private final ThreadPoolExecutor threads;
  private final Set<FutureTask<?>> awaited = ConcurrentHashMap.newKeySet();

  CellCalls(String place) {
    this.place = place;
    this.threads =
        new ThreadPoolExecutor(
            THREADS,
            THREADS,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(QUEUED),
            task -> daemon("registrar-cell-call", task));
    threads.allowCoreThreadTimeOut(true);
  }

  /** Not by {@code Daemons}, whose package depends on this one. */
  static Thread daemon(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  static ClosedException closed(String place) {
    return new ClosedException("the election at " + place + " was closed");
  }

  <T> T call(String verb, Deadline deadline, Callable<T> call) throws StorageException {
    String tried = "cannot " + verb + " the election's cell at " + place;
    FutureTask<T> task = new FutureTask<>(call);
    awaited.add(task);
    try {
      threads.execute(task);
      return task.get(deadline.leftNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new UnavailableException(tried + " within " + deadline + "; try again", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException(tried + ": interrupted", e);
    } catch (RejectedExecutionException | CancellationException e) {
      throw threads.isShutdown()
          ? closed(place)
          : new UnavailableException(tried + ": " + QUEUED + " calls wait; try again", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof StorageException failure) {
        throw failure;
      }
      // Many clients report an outage by an unchecked exception.
      throw new UnavailableException(tried + ": " + e.getCause(), e.getCause());
    } finally {
      awaited.remove(task);
      task.cancel(false); // an interrupt could close a channel that the storage shares
      threads.remove(task);
    }
  }

  boolean isClosed() {
    return threads.isShutdown();
  }

  /** Fails all callers at once, and waits for the calls under way. */
  boolean close(Deadline deadline) {
    threads.shutdown();
    awaited.forEach(task -> task.cancel(false));
    return Uninterruptibly.await(deadline, threads::awaitTermination);
  }
}
