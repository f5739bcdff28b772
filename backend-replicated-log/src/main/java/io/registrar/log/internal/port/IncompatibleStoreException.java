package io.registrar.log.internal.port;

import java.io.IOException;

/**
 * The directory is undamaged but unusable: it has a different or newer format, belongs to another
 * member, or is not a log. Nothing has been written.
 */
public final class IncompatibleStoreException extends IOException {
  private static final long serialVersionUID = 1L;

  public IncompatibleStoreException(String message) {
    super(message);
  }
}
