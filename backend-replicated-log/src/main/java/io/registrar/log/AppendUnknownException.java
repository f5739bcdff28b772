package io.registrar.log;

import org.jspecify.annotations.Nullable;

/**
 * [For embedders] The entry may or may not have been appended, and this writer is unusable. Start a
 * new writer and read the log to learn the outcome, which then never changes.
 */
public final class AppendUnknownException extends LogException {
  private static final long serialVersionUID = 1L;

  AppendUnknownException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
