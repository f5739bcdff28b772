package io.registrar.zookeeper;

import io.registrar.spi.ClosedException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;

/** Tracks running calls, so that closing can wait for them. */
final class OpenCalls {
  private final String what;
  private int running;
  private boolean closed;

  OpenCalls(String what) {
    this.what = what;
  }

  /** A call that has begun. */
  interface Call extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Begins a call.
   *
   * @throws ClosedException if it was closed before
   */
  synchronized Call begin() throws ClosedException {
    if (closed) {
      throw new ClosedException(what + " was closed");
    }
    running++;
    return this::end;
  }

  /** Rejects new calls and waits for running ones; false on timeout. */
  synchronized boolean close(Duration timeout) {
    closed = true;
    return running == 0
        || Uninterruptibly.await(
            Deadline.after(timeout),
            (time, unit) -> {
              unit.timedWait(this, time);
              return running == 0;
            });
  }

  synchronized boolean isClosed() {
    return closed;
  }

  private synchronized void end() {
    running--;
    notifyAll();
  }
}
