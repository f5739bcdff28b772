package io.registrar.tck.history;

import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.StorageTarget;

/**
 * [Internal] Opens a storage for a test that is not about {@code open}. A new JVM on a busy machine
 * can spend the whole timeout on loading a driver, so tries are counted and not timed.
 */
public final class PatientOpen {
  private static final int ATTEMPTS = 3;

  private PatientOpen() {}

  public static Storage of(StorageTarget target) throws StorageException {
    for (int attempt = 1; ; attempt++) {
      try {
        return target.open();
      } catch (UnavailableException e) {
        if (attempt == ATTEMPTS || Thread.currentThread().isInterrupted()) {
          throw e;
        }
      }
    }
  }
}
