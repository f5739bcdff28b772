package io.registrar.simulation.world;

import io.registrar.simulation.Run;
import java.net.SocketTimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The one thread that may wait in a socket's call. As on a platform thread, no interrupt ends it.
 */
final class Waiter {
  private final Run run;
  private @Nullable Thread thread;

  Waiter(Run run) {
    this.run = run;
  }

  /**
   * @param millis zero for no limit
   */
  void await(BooleanSupplier done, int millis) throws SocketTimeoutException {
    long end = run.now() + (millis == 0 ? Long.MAX_VALUE / 2 : millis * Run.MS);
    boolean interrupted = false;
    thread = Thread.currentThread();
    while (!done.getAsBoolean() && run.now() < end) {
      interrupted |= Thread.interrupted();
      LockSupport.parkNanos(end - run.now());
    }
    thread = null;
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    if (!done.getAsBoolean()) {
      throw new SocketTimeoutException("timed out");
    }
  }

  void wake() {
    LockSupport.unpark(thread);
  }
}
