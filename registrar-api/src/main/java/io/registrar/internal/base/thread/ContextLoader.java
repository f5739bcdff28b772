package io.registrar.internal.base.thread;

import org.jspecify.annotations.Nullable;

/**
 * An embedder's context class loader. A thread inherits that of whichever thread has made it, which
 * for a shared pool's is not the embedder's, and a codec would then find the wrong classes.
 */
public record ContextLoader(@Nullable ClassLoader loader) {
  /** Gives the thread its former loader back. */
  public interface Entered extends AutoCloseable {
    @Override
    void close();
  }

  public static ContextLoader current() {
    return new ContextLoader(Thread.currentThread().getContextClassLoader());
  }

  /** Makes it that of the calling thread. */
  public Entered enter() {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    if (before == loader) {
      return () -> {};
    }
    thread.setContextClassLoader(loader);
    return () -> thread.setContextClassLoader(before);
  }

  /** Makes it that of a thread that has not started yet. */
  public Thread giveTo(Thread thread) {
    thread.setContextClassLoader(loader);
    return thread;
  }

  /** The calling thread's, which may be a plugin's, unless this one descends from it. */
  public ContextLoader orCallers() {
    ContextLoader callers = current();
    for (ClassLoader each = loader; each != null; each = each.getParent()) {
      if (each == callers.loader) {
        return this;
      }
    }
    return callers.loader == null ? this : callers;
  }
}
