package io.registrar.log.internal.storage;

import java.io.IOException;

/**
 * A written entry is definitely lost or corrupt, so a retry cannot help. Any other read failure
 * proves nothing about the disk's contents.
 */
public final class DamagedEntryException extends IOException {
  private static final long serialVersionUID = 1L;

  DamagedEntryException(String message) {
    super(message);
  }
}
