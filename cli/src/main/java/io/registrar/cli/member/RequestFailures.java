package io.registrar.cli.member;

import static io.registrar.internal.base.net.SchemeMismatchException.OR_THE_LOGS_PORT;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.net.SchemeMismatchException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import javax.net.ssl.SSLException;

/** Says why no master answered a request, and what to try next. */
final class RequestFailures {
  private static final int BAD_REQUEST = 400;
  private static final String IS_IT_THERE = "; is it running, and is --master=URL its address?";
  private static final String TRY_HTTPS = " (if that port has TLS, use https://)";

  private RequestFailures() {}

  /** For a request that may have changed something, which the given command would show. */
  static String ofRequest(String master, IOException e, String checkCommand) {
    if (e instanceof SchemeMismatchException) {
      return Causes.describe(e);
    }
    String why = " (" + printable(Causes.describe(e)) + ")";
    if (e instanceof ConnectException || e instanceof HttpConnectTimeoutException) {
      return "the master at " + master + " cannot be reached" + why + IS_IT_THERE;
    }
    if (e instanceof SSLException tls) {
      return "the TLS handshake with the master at "
          + master
          + " failed"
          + why
          + "; "
          + tlsRemedy(tls);
    }
    return "the master at "
        + master
        + " did not respond"
        + why
        + ", so the outcome is unknown; check with '"
        + checkCommand
        + "', and make sure that --master=URL is its address"
        + portHints(master, e);
  }

  static String ofDownload(String master, IOException e) {
    if (e instanceof SchemeMismatchException) {
      return Causes.describe(e);
    }
    return "the master at "
        + master
        + " cannot be reached, or does not respond ("
        + printable(e.toString())
        + ")"
        + IS_IT_THERE
        + portHints(master, e);
  }

  /** The JDK quotes whatever a server sent in place of HTTP, which must not reach a terminal. */
  static String printable(String text) {
    return text.replaceAll("\\p{Cc}+", " ");
  }

  /** Some proxies answer plain HTTP at their TLS port with an error page that says so. */
  static String httpsHint(HttpResponse<?> response, String body) {
    return response.statusCode() == BAD_REQUEST
            && response.sslSession().isEmpty()
            && (body.contains("HTTPS") || body.contains("TLS"))
        ? TRY_HTTPS
        : "";
  }

  /**
   * Some servers with TLS hang up on plain HTTP without an alert, and a reset can overtake one. The
   * log's port with TLS hangs up on a client without a certificate.
   */
  private static String portHints(String master, IOException e) {
    boolean hungUp = !(e instanceof ConnectException || e instanceof HttpTimeoutException);
    return hungUp ? (master.contains("http://") ? TRY_HTTPS : "") + OR_THE_LOGS_PORT : "";
  }

  private static String tlsRemedy(SSLException e) {
    if (Causes.find(e, CertificateExpiredException.class).isPresent()) {
      return "its certificate, or that of its authority, has expired: renew it, or correct this machine's clock";
    }
    if (Causes.find(e, CertificateNotYetValidException.class).isPresent()) {
      return "its certificate is not valid yet: check this machine's clock";
    }
    return "check that --tls_ca signed its certificate, and that the certificate covers this address"
        + OR_THE_LOGS_PORT;
  }
}
