package io.registrar.log;

import org.jspecify.annotations.Nullable;

/**
 * [For embedders] A failed log call. Each subclass requires a different reaction from the caller.
 */
public abstract sealed class LogException extends Exception
    permits WriterLostException,
        AppendUnknownException,
        LogUnavailableException,
        EntriesGoneException {
  private static final long serialVersionUID = 1L;

  LogException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
