package io.registrar.log.replica;

import org.jspecify.annotations.Nullable;

/**
 * [For embedders] The replica is no longer running: it was closed, its store has failed, or it has
 * stopped.
 */
public final class ReplicaEndedException extends Exception {
  private static final long serialVersionUID = 1L;

  /** The message should say what to do next; the cause is optional. */
  public ReplicaEndedException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
