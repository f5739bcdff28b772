package io.registrar.admin.internal.http;

import io.registrar.admin.internal.access.TlsFiles;
import io.registrar.internal.base.net.Pem;
import io.registrar.internal.base.net.TlsMaterial;
import java.security.KeyStore;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/** Uses the current TLS files for each new connection. */
final class CurrentTls extends SslContextFactory.Server {
  private final TlsFiles files;
  private volatile TlsMaterial used;

  CurrentTls(TlsFiles files) {
    this.files = files;
    this.used = files.current();
    setKeyStorePassword(Pem.PASSWORD);
    setKeyManagerPassword(Pem.PASSWORD);
    setWantClientAuth(files.trustsClientCertificates());
    take(used);
  }

  private void take(TlsMaterial material) {
    KeyStore own = material.own();
    setKeyStore(own);
    setTrustStore(material.trusted().orElse(own));
  }

  @Override
  public SSLEngine newSSLEngine() {
    renew();
    return super.newSSLEngine();
  }

  @Override
  public SSLEngine newSSLEngine(String host, int port) {
    renew();
    return super.newSSLEngine(host, port);
  }

  private void renew() {
    TlsMaterial now = files.current();
    if (now != used) {
      renew(now);
    }
  }

  private synchronized void renew(TlsMaterial now) {
    if (now == used) {
      return;
    }
    try {
      reload(factory -> take(now));
      used = now;
    } catch (Exception e) {
      throw new IllegalStateException("cannot reload the TLS files", e);
    }
  }
}
