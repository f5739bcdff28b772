package io.registrar.internal.base.net;

import io.registrar.internal.base.message.Causes;
import java.io.IOException;
import java.net.URI;
import java.util.Locale;
import javax.net.ssl.SSLException;

/**
 * A URL says {@code http} for a port with TLS, or {@code https} for one without, or it has the port
 * of the replicated log, so the server has not understood the request. The JDK shows these cases
 * only in the texts of its exceptions.
 */
public final class SchemeMismatchException extends IOException {
  private static final long serialVersionUID = 1;

  /** The first bytes of a TLS alert, which the JDK's client quotes as a bad status line. */
  private static final String ALERT = "\u0015\u0003";

  /** How the log's port begins the text with which it refuses another protocol. */
  private static final String LOG_REFUSES = "not_ours: ";

  /** For failures that the log's port causes too, but that do not give it away. */
  public static final String OR_THE_LOGS_PORT =
      " (if that is the log's port, as in log_members, give the master's HTTP port instead)";

  /** The JDK's exception is not kept as the cause, because its text has raw bytes. */
  private SchemeMismatchException(String message) {
    super(message);
  }

  /** The mismatch behind a failed request to this master, or else the failure itself. */
  public static IOException explain(URI master, IOException failure) {
    String rest = master.getRawSchemeSpecificPart();
    if (Causes.of(failure).anyMatch(cause -> says(cause, LOG_REFUSES))) {
      return new SchemeMismatchException(
          master
              + " is the log's port, which belongs in log_members: give the master's HTTP port"
              + " instead (its --port, 5050 by default)");
    }
    if ("http".equalsIgnoreCase(master.getScheme())
        && Causes.of(failure).anyMatch(cause -> says(cause, ALERT))) {
      return new SchemeMismatchException(
          "the server at " + master + " expects TLS: use https:" + rest + OR_THE_LOGS_PORT);
    }
    if (metPlainText(failure)) {
      return new SchemeMismatchException(
          "the server at "
              + master
              + " answers without TLS: give it a certificate, or use http:"
              + rest
              + ", which is not encrypted"
              + OR_THE_LOGS_PORT);
    }
    return failure;
  }

  /** Whether a TLS handshake failed because the other side sent something other than TLS. */
  public static boolean metPlainText(IOException failure) {
    return Causes.of(failure)
        .anyMatch(
            cause -> cause instanceof SSLException && says(cause, "unrecognized ssl message"));
  }

  private static boolean says(Throwable failure, String text) {
    return String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT).contains(text);
  }
}
