package io.registrar.log.internal.port;

import java.io.IOException;

/** The directory is open already, in this process or another. The message names both. */
public final class StoreInUseException extends IOException {
  private static final long serialVersionUID = 1L;

  public StoreInUseException(String message) {
    super(message);
  }
}
