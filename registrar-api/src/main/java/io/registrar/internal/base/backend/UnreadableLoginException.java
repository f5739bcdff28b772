package io.registrar.internal.base.backend;

/**
 * A storage cannot read the file with its login. At a first start that is a wrong setting. Later it
 * may pass, as when the file is being rewritten.
 */
public final class UnreadableLoginException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public UnreadableLoginException(String message, Throwable cause) {
    super(message, cause);
  }
}
