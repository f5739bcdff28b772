package io.registrar.internal.records.json;

/** A shortcut leaves this text or value to Jackson. Not an error, so it has no stack trace. */
final class UnusualJsonException extends Exception {
  private static final long serialVersionUID = 1L;

  UnusualJsonException() {
    super(null, null, false, false);
  }

  static void require(boolean usual) throws UnusualJsonException {
    if (!usual) {
      throw new UnusualJsonException();
    }
  }
}
