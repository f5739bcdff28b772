package io.registrar.admin.internal.state;

/** A standby cannot obtain the requested information. The message says why; a retry may succeed. */
public final class NotKnownException extends Exception {
  private static final long serialVersionUID = 1L;

  NotKnownException(String message, Throwable cause) {
    super(message, cause);
  }

  NotKnownException(String message) {
    super(message);
  }
}
