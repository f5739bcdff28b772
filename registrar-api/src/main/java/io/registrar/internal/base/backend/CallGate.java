package io.registrar.internal.base.backend;

import io.registrar.spi.ClosedException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/** Admits calls until a storage is closed, and lets the closer wait for calls in progress. */
public final class CallGate {
  private final String what;
  private int running;
  private volatile boolean closed;

  /**
   * Guarded by this; null until somebody waits. A wait on the monitor would pin a virtual thread.
   */
  private @Nullable CountDownLatch emptied;

  public CallGate(String what) {
    this.what = what;
  }

  /** A call in progress; closing it ends the call. */
  public interface Call extends AutoCloseable {
    @Override
    void close();
  }

  /** Begins a call that {@link #awaitEmpty} waits for. */
  public synchronized Call enter() throws ClosedException {
    requireOpen();
    running++;
    return this::leave;
  }

  public void requireOpen() throws ClosedException {
    if (closed) {
      throw new ClosedException(what + " was closed");
    }
  }

  public boolean isClosed() {
    return closed;
  }

  /** Rejects all further calls. */
  public void close() {
    closed = true;
  }

  /** Waits uninterruptibly for the calls in progress; false on timeout. */
  public boolean awaitEmpty(Duration timeout) {
    CountDownLatch awaited;
    synchronized (this) {
      if (running == 0) {
        return true;
      }
      if (emptied == null) {
        emptied = new CountDownLatch(1);
      }
      awaited = emptied;
    }
    return Uninterruptibly.await(Deadline.after(timeout), awaited::await);
  }

  private synchronized void leave() {
    if (--running == 0 && emptied != null) {
      emptied.countDown();
      emptied = null;
    }
  }
}
