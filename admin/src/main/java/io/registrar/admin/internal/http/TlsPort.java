package io.registrar.admin.internal.http;

import io.registrar.admin.internal.access.AccessRules;
import io.registrar.admin.internal.access.TlsFiles;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.message.ThrottledLog;
import java.time.Duration;
import java.time.Instant;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.EndPoint.SslSessionData;
import org.eclipse.jetty.io.ssl.SslHandshakeListener;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.slf4j.LoggerFactory;

/**
 * Creates the TLS connector. During a migration to TLS it also accepts plain HTTP, detecting the
 * protocol from a connection's first bytes.
 */
final class TlsPort {
  private TlsPort() {}

  static ServerConnector at(
      Server server, HttpConfiguration http, TlsFiles files, AccessRules.Plain plain) {
    // Clients may use names that are not in the certificate; host verification is up to them.
    http.addCustomizer(new SecureRequestCustomizer(false));
    http.addCustomizer(
        (request, headers) -> {
          // A client that keeps its connection sees a replaced certificate only on the next one.
          if (request.getAttribute(SslSessionData.ATTRIBUTE) instanceof SslSessionData data
              && data.sslSession().getLocalCertificates() != null
              && !data.sslSession()
                  .getLocalCertificates()[0]
                  .equals(files.current().chain().get(0))) {
            headers.put(HttpHeader.CONNECTION, "close");
          }
          return request;
        });
    HttpConnectionFactory httpFactory = new HttpConnectionFactory(http);
    SslConnectionFactory tls =
        new SslConnectionFactory(new CurrentTls(files), httpFactory.getProtocol());
    ServerConnector connector =
        plain == AccessRules.Plain.REFUSED
            ? new ServerConnector(server, tls, httpFactory)
            : new ServerConnector(server, new DetectorConnectionFactory(tls), httpFactory);
    connector.addBean(new HandshakeLogger(files));
    return connector;
  }

  /** Logs failed handshakes, such as when either side rejects the other's certificate. */
  private static final class HandshakeLogger implements SslHandshakeListener {
    private final ThrottledLog log =
        new ThrottledLog(LoggerFactory.getLogger(TlsPort.class), Duration.ofMinutes(1));
    private final TlsFiles files;

    HandshakeLogger(TlsFiles files) {
      this.files = files;
    }

    @Override
    public void handshakeFailed(Event event, Throwable failure) {
      boolean valid = !files.left(Instant.now()).isNegative();
      log.warn(
          "handshake",
          "TLS handshake with a client failed: {}; this master presents {}{}",
          Causes.message(failure),
          files.describe(),
          valid ? "" : ", WHICH HAS EXPIRED");
    }
  }
}
