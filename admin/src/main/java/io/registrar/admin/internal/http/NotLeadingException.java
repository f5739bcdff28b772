package io.registrar.admin.internal.http;

/** Thrown when a leader-only request reaches a master that is not the leader. */
public final class NotLeadingException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public NotLeadingException() {
    super("this master does not lead", null, false, false); // expected, so skip the stack trace
  }
}
