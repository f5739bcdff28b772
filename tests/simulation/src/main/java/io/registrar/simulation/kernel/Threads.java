package io.registrar.simulation.kernel;

import java.util.random.RandomGenerator;

/** What only the JDK's internals can do. {@code java.lang.ThreadHooks} implements it. */
public interface Threads {
  /** The stack of one thread, which runs on the caller's. */
  interface Coroutine {
    /** Runs it, as the current thread, until it suspends or ends. */
    void resume();

    /** Returns at its next {@link #resume}. Only the coroutine itself may call this. */
    void suspend();

    boolean isDone();

    StackTraceElement[] stack();
  }

  /**
   * Ties a thread that has not been started to a fiber.
   *
   * @param random seeds its {@code ThreadLocalRandom}
   * @param atEnd is the last thing that the coroutine runs
   */
  Coroutine bind(Thread thread, Fiber fiber, RandomGenerator random, Runnable atEnd);
}
