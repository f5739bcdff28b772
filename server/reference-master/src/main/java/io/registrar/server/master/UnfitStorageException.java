package io.registrar.server.master;

/** The storage opened, but conflicts with the flags that the message names. */
final class UnfitStorageException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  UnfitStorageException(String message) {
    super(message);
  }
}
