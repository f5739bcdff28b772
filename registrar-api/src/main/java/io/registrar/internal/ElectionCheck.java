package io.registrar.internal;

import io.registrar.spi.ClosedException;

/** An election whose campaigns notice a failure that its other calls take for an outage. */
public interface ElectionCheck {
  /**
   * For a master that does not campaign. Does not block.
   *
   * @throws ClosedException if the storage must be reopened
   */
  void requireUsable() throws ClosedException;
}
