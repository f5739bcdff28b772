package io.registrar.server.master;

import org.jspecify.annotations.Nullable;

/** The master could not start. The message gives the cause and what to do. */
public final class CannotStartException extends Exception {
  private static final long serialVersionUID = 1L;

  private final ExitCode code;

  CannotStartException(String message, @Nullable Throwable cause) {
    this(ExitCode.CANNOT_START, message, cause);
  }

  CannotStartException(ExitCode code, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.code = code;
  }

  /** The exit code. */
  ExitCode code() {
    return code;
  }
}
