package io.registrar.benchmark.peer;

import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * How long the threads of one Aeron process sleep when a poll finds nothing. On two processors a
 * short sleep gives higher rates than spinning. Between its turns the process polls rarely, because
 * it would otherwise take processor time from the system whose turn it is.
 */
final class AeronPauses implements IdleStrategy {
  private static final long WORKING_NANOS = 200_000;
  private static final long RESTING_NANOS = 10_000_000;
  private static final long RESTS_AFTER_NANOS = 200_000_000;

  private volatile boolean written;
  private volatile long writtenAt = System.nanoTime();

  /** Does not read the clock, because it is called for each write. */
  void sawWrite() {
    if (!written) {
      written = true;
    }
  }

  @Override
  public void idle(int work) {
    if (work == 0) {
      idle();
    }
  }

  @Override
  public void idle() {
    long now = System.nanoTime();
    if (written) {
      written = false;
      writtenAt = now;
    }
    LockSupport.parkNanos(now - writtenAt < RESTS_AFTER_NANOS ? WORKING_NANOS : RESTING_NANOS);
  }

  @Override
  public void reset() {
    // A pause does not depend on the pauses before it.
  }
}
