package io.registrar.internal.base.thread;

import java.util.concurrent.locks.ReentrantLock;

/**
 * Takes the place of {@code synchronized} where a program's call may wait for the user's code, a
 * peer or a server. Up to Java 23, a virtual thread that waits inside a monitor keeps its carrier,
 * and a JVM with one processor has only one. Logging counts as the user's code, because appenders
 * have locks.
 *
 * <p>A program's call must not take it inside a monitor: the thread that is next in line for it may
 * be a virtual one, which needs that very carrier.
 */
public final class Mutex extends ReentrantLock implements AutoCloseable {
  /**
   * Locks until the end of the {@code try} statement whose resource this is. The check of {@code
   * GuardedBy} understands only {@link #lock} and {@code finally}.
   */
  public Mutex hold() {
    lock();
    return this;
  }

  @Override
  public void close() {
    unlock();
  }
}
