package io.registrar.leader;

import io.registrar.spi.StorageException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The word that an elector is to stand for election no more. It interrupts the elector's thread,
 * but only where nothing can be left in doubt. Thread-safe.
 */
final class StepDownSignal {
  private final CountDownLatch said = new CountDownLatch(1);
  private @Nullable Thread waiting;

  /** A call that changes nothing which another could miss. */
  @FunctionalInterface
  interface Call<T, E extends Exception> {
    T make() throws E, StorageException, InterruptedException;
  }

  synchronized void say() {
    said.countDown();
    if (waiting != null) {
      waiting.interrupt();
    }
  }

  boolean isSaid() {
    return said.getCount() == 0;
  }

  /**
   * Lets so much time pass.
   *
   * @throws InterruptedException if it is said before or meanwhile
   */
  void pause(long millis) throws InterruptedException {
    if (said.await(millis, TimeUnit.MILLISECONDS)) {
      throw new InterruptedException("told to stand down");
    }
  }

  /**
   * Makes a call that is interrupted if it is said meanwhile. What it returns all the same is the
   * caller's to give back.
   */
  <T, E extends Exception> T cutShort(Call<T, E> call)
      throws E, StorageException, InterruptedException {
    synchronized (this) {
      if (isSaid()) {
        throw new InterruptedException("told to stand down");
      }
      waiting = Thread.currentThread();
    }
    try {
      return call.make();
    } finally {
      synchronized (this) {
        waiting = null;
        Thread.interrupted(); // it has done its work, and is nobody else's
      }
    }
  }
}
