package io.registrar.log.internal.transport.socket;

/** A connection is rejected for a {@link RejectReason}. */
public final class ConnectionRejectedException extends Exception {
  private static final long serialVersionUID = 1;

  private final RejectReason refusal;

  public ConnectionRejectedException(RejectReason refusal, String why) {
    super(why);
    this.refusal = refusal;
  }

  public RejectReason refusal() {
    return refusal;
  }
}
