package io.registrar.log;

/** [For embedders] A newer writer has permanently fenced this one. The call had no effect. */
public final class WriterLostException extends LogException {
  private static final long serialVersionUID = 1L;

  WriterLostException(String message) {
    super(message, null);
  }
}
