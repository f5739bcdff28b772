package io.registrar.internal;

import io.registrar.spi.ClosedException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;

/** Admits calls until a storage is closed, and lets the closer wait for calls in progress. */
public final class CallGate {
  private final String what;
  private int running;
  private volatile boolean closed;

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
  public synchronized boolean awaitEmpty(Duration timeout) {
    return running == 0
        || Uninterruptibly.await(
            Deadline.after(timeout),
            (time, unit) -> {
              unit.timedWait(this, time);
              return running == 0;
            });
  }

  private synchronized void leave() {
    running--;
    notifyAll();
  }
}
