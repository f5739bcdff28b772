package io.registrar.log.registry;

import io.registrar.spi.ClosedException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Admits calls until the storage is closed, and lets the closer wait for calls in progress. */
final class CallGate {
  private final ReentrantReadWriteLock calls = new ReentrantReadWriteLock();
  private final String what;
  private volatile boolean closed;

  CallGate(String what) {
    this.what = what;
  }

  /** A call in progress; closing it ends the call. */
  interface Call extends AutoCloseable {
    @Override
    void close();
  }

  /** Begins a call that {@link #awaitEmpty} waits for. The same thread must close it. */
  Call enter() throws ClosedException {
    requireOpen();
    calls.readLock().lock();
    if (closed) {
      calls.readLock().unlock();
      throw closedException();
    }
    return calls.readLock()::unlock;
  }

  void requireOpen() throws ClosedException {
    if (closed) {
      throw closedException();
    }
  }

  boolean isClosed() {
    return closed;
  }

  /** Rejects all further calls. */
  void close() {
    closed = true;
  }

  /** Waits at most {@code nanos} for the calls in progress. */
  void awaitEmpty(long nanos) {
    boolean interrupted = false;
    long end = System.nanoTime() + nanos;
    boolean waiting = true;
    while (waiting) {
      try {
        if (calls.writeLock().tryLock(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
          calls.writeLock().unlock();
        }
        waiting = false;
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private ClosedException closedException() {
    return new ClosedException(what + " was closed");
  }
}
