package io.registrar.log.internal.consensus.wire;

/**
 * Bytes that are not a valid message, durable record or entry: truncated, over a bound, or of an
 * unknown kind. Malformed network input is dropped and counted; malformed data on disk is damage.
 */
public final class MalformedException extends Exception {
  private static final long serialVersionUID = 1L;

  public MalformedException(String message) {
    super(message);
  }
}
