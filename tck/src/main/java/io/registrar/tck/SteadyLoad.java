package io.registrar.tck;

import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.Deadline;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Commits 100 batches of 10 records per second concurrently with a reader, until it is stopped or a
 * read is starved. A read counts as starved only after both the time limit and the corresponding
 * number of commits, because a stalled machine delays commits and reads alike.
 */
final class SteadyLoad implements Callable<Integer> {
  private static final long PAUSE_NANOS = 10_000_000;

  private final Markers markers = new Markers(9);
  private final AtomicInteger acknowledged = new AtomicInteger();
  private final StorageSession session;
  private final Duration longestRead;
  private volatile Deadline ofTheRead;
  private volatile int beforeTheRead;
  private volatile boolean ended;
  private volatile boolean gaveUp;

  SteadyLoad(StorageSession session, Duration longestRead) {
    this.session = session;
    this.longestRead = longestRead;
    this.ofTheRead = Deadline.after(longestRead);
  }

  @Override
  public Integer call() throws StorageException {
    long next = System.nanoTime();
    while (!ended && !gaveUp) {
      int n = acknowledged.get() + 1;
      RegistryUnderTest.commit(session, markers.batch(n));
      acknowledged.set(n);
      next += PAUSE_NANOS;
      gaveUp = ofTheRead.hasPassed() && n - beforeTheRead >= commitsOfTheLongestRead();
      LockSupport.parkNanos(next - System.nanoTime());
    }
    return acknowledged.get();
  }

  Markers markers() {
    return markers;
  }

  /** The number of the last batch that was acknowledged. */
  int acknowledged() {
    return acknowledged.get();
  }

  private long commitsOfTheLongestRead() {
    return longestRead.toNanos() / PAUSE_NANOS;
  }

  /** Whether it stopped because a read was starved. */
  boolean gaveUp() {
    return gaveUp;
  }

  void readBegins() {
    beforeTheRead = acknowledged.get();
    ofTheRead = Deadline.after(longestRead);
  }

  void end() {
    ended = true;
  }
}
