package io.registrar.log.internal.storage;

import java.io.IOException;

/**
 * An entry that was written is proven to be lost or altered: reading it again changes nothing. A
 * read that fails in any other way proves nothing of what the disk holds.
 */
public final class DamagedEntryException extends IOException {
  private static final long serialVersionUID = 1L;

  DamagedEntryException(String message) {
    super(message);
  }
}
