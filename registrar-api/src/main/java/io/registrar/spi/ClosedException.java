package io.registrar.spi;

import org.jspecify.annotations.Nullable;

/**
 * [For backend authors] The feed, snapshot, session or storage had been closed before the call,
 * which had no effect (rule 6.1). A storage may also throw it, with the cause, once its engine has
 * failed and only reopening helps. The caller must still close that storage.
 */
public final class ClosedException extends StorageException {
  private static final long serialVersionUID = 1L;

  public ClosedException(String message) {
    this(message, null);
  }

  public ClosedException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
