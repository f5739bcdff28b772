package io.registrar.example.master.http;

import io.registrar.example.master.access.AccessRules;
import io.registrar.example.master.access.TlsFiles;
import java.time.Instant;
import org.eclipse.jetty.io.ssl.SslHandshakeListener;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;

/**
 * A port at which TLS is spoken. While a cluster gets TLS, it takes plain HTTP too: the first bytes
 * of a connection tell which.
 */
final class TlsPort {
  private TlsPort() {}

  static ServerConnector at(
      Server server, HttpConfiguration http, TlsFiles files, AccessRules.Plain plain) {
    // A master is asked by addresses and names that its certificate need not have: clients judge.
    http.addCustomizer(new SecureRequestCustomizer(false));
    HttpConnectionFactory spoken = new HttpConnectionFactory(http);
    SslConnectionFactory tls =
        new SslConnectionFactory(new CurrentTls(files), spoken.getProtocol());
    ServerConnector connector =
        plain == AccessRules.Plain.REFUSED
            ? new ServerConnector(server, tls, spoken)
            : new ServerConnector(server, new DetectorConnectionFactory(tls), spoken);
    connector.addBean(new Handshakes(files));
    return connector;
  }

  /**
   * Tells the log of a client that does not take what this master shows, or shows what it may not.
   */
  private static final class Handshakes implements SslHandshakeListener {
    private final ThrottledWarnings log = new ThrottledWarnings(TlsPort.class);
    private final TlsFiles files;

    Handshakes(TlsFiles files) {
      this.files = files;
    }

    @Override
    public void handshakeFailed(Event event, Throwable failure) {
      boolean valid = !files.left(Instant.now()).isNegative();
      log.warn(
          "a client could not agree with this master on TLS: "
              + failure.getMessage()
              + "; this master shows "
              + files.describe()
              + (valid ? "" : ", WHICH HAS EXPIRED"));
    }
  }
}
