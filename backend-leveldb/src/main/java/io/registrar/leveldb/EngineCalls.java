package io.registrar.leveldb;

import io.registrar.internal.Daemons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.fusesource.leveldbjni.internal.JniDB;
import org.iq80.leveldb.DB;

/**
 * The threads on which LevelDB is called. The native library runs on the calling thread. The Java
 * port runs on private threads that are never interrupted: an interrupt permanently closes the file
 * channel in use, for all threads. Thread-safe.
 */
final class EngineCalls implements AutoCloseable {
  private static final String THREAD = "leveldb-call";

  private final Executor threads;

  /** A call without a result. */
  @FunctionalInterface
  interface Action {
    void run() throws IOException;
  }

  EngineCalls(DB database) {
    threads =
        database instanceof JniDB
            ? Runnable::run
            : Executors.newCachedThreadPool(Daemons.named(THREAD));
  }

  /** Waits uninterruptibly for the call, and returns its result or rethrows its exception. */
  <T> T call(Supplier<T> call) {
    return callOn(threads, call);
  }

  /**
   * Like {@link #call}, before there is a database: on a private thread that ends with the call.
   */
  static <T> T callOnce(Supplier<T> call) {
    return callOn(task -> Daemons.named(THREAD).newThread(task).start(), call);
  }

  private static <T> T callOn(Executor threads, Supplier<T> call) {
    try {
      return CompletableFuture.supplyAsync(call, threads).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      }
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e;
    }
  }

  /** Like {@link #call}, without a result; an {@code IOException} is rethrown unchecked. */
  void run(Action action) {
    call(
        () -> {
          try {
            action.run();
            return true;
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  /** Stops the threads. No calls may follow. */
  @Override
  public void close() {
    if (threads instanceof ExecutorService service) {
      service.shutdown();
    }
  }
}
