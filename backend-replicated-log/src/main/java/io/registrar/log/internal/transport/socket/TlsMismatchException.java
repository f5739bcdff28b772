package io.registrar.log.internal.transport.socket;

import io.registrar.internal.base.message.ThrottledLog;
import io.registrar.internal.base.net.SchemeMismatchException;
import java.io.IOException;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLException;

/**
 * Only one side of a connection uses TLS. The evidence is not authenticated, so it may change a
 * message, but never how the next connection is secured.
 */
public final class TlsMismatchException extends IOException {
  private static final long serialVersionUID = 1;
  private static final String CAUSE = "only one side uses TLS";
  private static final int ALERT_RECORD = 0x1503;
  private static final int HANDSHAKE_RECORD = 0x1603;

  private TlsMismatchException(String sides) {
    super(CAUSE + ": " + sides);
  }

  /**
   * Throws if a connection's first four bytes begin a TLS record (RFC 8446, 5.1). No packet begins
   * so, since it would have more than 300 MB.
   */
  static void checkFirstBytes(int bytes) throws TlsMismatchException {
    int typeAndMajorVersion = bytes >>> 16;
    if (typeAndMajorVersion == ALERT_RECORD || typeAndMajorVersion == HANDSHAKE_RECORD) {
      throw new TlsMismatchException("the other side does, and this side does not");
    }
  }

  /** The mismatch behind a failed handshake, or else the failure itself. */
  static IOException explain(SSLException failure) {
    return SchemeMismatchException.metPlainText(failure)
        ? new TlsMismatchException("this side does, and the other side does not")
        : failure;
  }

  /** Logs this under a key of its own, so that port scans and health checks cannot hide it. */
  void report(ThrottledLog log, Object whom, UnaryOperator<String> spelling) {
    log.warn(
        CAUSE,
        "No connection with {}, because {}; {}",
        whom,
        String.valueOf(getMessage()),
        remedy(spelling));
  }

  /** Whether a text that quotes {@code PeerState.failure} has this cause. */
  public static boolean isNamedIn(String description) {
    return description.contains(CAUSE);
  }

  /** What the operator of either side should do. */
  public static String remedy(UnaryOperator<String> spelling) {
    return "give %s, %s and %s to all members and clients of the log, or to none"
            .formatted(
                spelling.apply("log_tls_cert"),
                spelling.apply("log_tls_key"),
                spelling.apply("log_tls_ca"))
        + " (see \"Add TLS to the log\" in docs/planned-changes.md). If they already agree, two ports are"
        + " mixed up: "
        + spelling.apply("log_members")
        + " takes the log's port, and HTTP clients need the HTTP port";
  }
}
