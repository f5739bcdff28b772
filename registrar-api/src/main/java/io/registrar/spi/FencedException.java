package io.registrar.spi;

import org.jspecify.annotations.Nullable;

/**
 * [For backend authors] A later {@code acquire} has taken over: this session has ended permanently,
 * and the call had no effect (rule 3.3). Its holder is no longer the leader.
 */
public final class FencedException extends StorageException {
  private static final long serialVersionUID = 1L;

  public FencedException(String message) {
    this(message, null);
  }

  public FencedException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
