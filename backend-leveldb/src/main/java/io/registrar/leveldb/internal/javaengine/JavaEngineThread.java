package io.registrar.leveldb.internal.javaengine;

import io.registrar.internal.base.thread.Daemons;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * [Internal] Opens and closes the port on a thread that nobody interrupts. An interrupt would close
 * the manifest's channel, or abort a compaction.
 *
 * @hidden
 */
public final class JavaEngineThread {
  private JavaEngineThread() {}

  /** What the thread does. */
  public interface Step<T> {
    T run() throws IOException;
  }

  /** Waits uninterruptibly, and returns the step's result or throws what it has thrown. */
  public static <T> T call(Step<T> step) throws IOException {
    CompletableFuture<T> result = new CompletableFuture<>();
    Daemons.start(
        "leveldb-call",
        () -> {
          try {
            result.complete(step.run());
          } catch (Throwable e) {
            result.completeExceptionally(e);
          }
        });
    try {
      return result.join();
    } catch (CompletionException e) {
      throw rethrown(e);
    }
  }

  /** Throws the cause if it is unchecked, and returns it otherwise. */
  static IOException rethrown(Exception wrapper) {
    if (wrapper.getCause() instanceof RuntimeException failure) {
      throw failure;
    }
    if (wrapper.getCause() instanceof Error failure) {
      throw failure;
    }
    return wrapper.getCause() instanceof IOException failure ? failure : new IOException(wrapper);
  }
}
