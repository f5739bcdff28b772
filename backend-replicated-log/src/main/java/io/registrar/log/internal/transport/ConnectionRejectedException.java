package io.registrar.log.internal.transport;

/** A connection is rejected for a {@link RejectReason}. */
final class ConnectionRejectedException extends Exception {
  private static final long serialVersionUID = 1;

  private final RejectReason refusal;

  ConnectionRejectedException(RejectReason refusal, String why) {
    super(why);
    this.refusal = refusal;
  }

  RejectReason refusal() {
    return refusal;
  }
}
