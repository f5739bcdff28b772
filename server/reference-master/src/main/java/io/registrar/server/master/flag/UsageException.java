package io.registrar.server.master.flag;

import org.jspecify.annotations.Nullable;

/** The flags are invalid. The message says why. */
public final class UsageException extends Exception {
  private static final long serialVersionUID = 1L;

  UsageException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
