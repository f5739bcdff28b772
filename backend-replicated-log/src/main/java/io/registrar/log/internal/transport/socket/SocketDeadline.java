package io.registrar.log.internal.transport.socket;

import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Closes a socket at a deadline. A per-read timeout alone would let the peer hold it open by
 * trickling bytes. Thread-safe.
 */
public final class SocketDeadline {
  private enum State {
    WAITING,
    MET,
    PASSED
  }

  private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);
  private final Future<?> passing;

  private SocketDeadline(Socket socket, Duration within, ScheduledExecutorService timer) {
    passing = timer.schedule(() -> pass(socket), within.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Schedules the deadline.
   *
   * @throws RejectedExecutionException the timer has ended
   */
  public static SocketDeadline of(Socket socket, Duration within, ScheduledExecutorService timer) {
    return new SocketDeadline(socket, within, timer);
  }

  private void pass(Socket socket) {
    if (state.compareAndSet(State.WAITING, State.PASSED)) {
      Connection.close(socket);
    }
  }

  /** Cancels the deadline. If it has already passed, the socket is closed. */
  public void meet() {
    state.compareAndSet(State.WAITING, State.MET);
    passing.cancel(false);
  }

  public boolean hasPassed() {
    return state.get() == State.PASSED;
  }
}
