package io.registrar.internal.base.backend;

import io.registrar.spi.StorageException;
import java.time.Duration;

/** [Internal] A storage whose running masters follow it to a server that the operator accepts. */
public interface ReplaceableServer {
  /**
   * A name that the elector adds to what its last storage remembered, when it opens the next. A
   * master that has been running is bound to its system; one that starts, with a witness, is not.
   */
  String STILL_RUNNING = "still_running";

  /**
   * Records on the new system that it succeeds the old one.
   *
   * @return false if that was recorded before
   * @throws io.registrar.spi.IncompatibleException if it is refused, and nothing was changed
   */
  boolean acceptSystem(long old, long next, Duration timeout) throws StorageException;
}
