package io.registrar.example.master.http;

import io.registrar.example.master.access.TlsFiles;
import io.registrar.login.Pem;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/** Uses the current TLS files for each new connection. Established connections are unaffected. */
final class CurrentTls extends SslContextFactory.Server {
  private final TlsFiles files;
  private volatile TlsFiles.Material used;

  CurrentTls(TlsFiles files) {
    this.files = files;
    this.used = files.current();
    setKeyStorePassword(Pem.PASSWORD);
    setKeyManagerPassword(Pem.PASSWORD);
    setWantClientAuth(files.believesClients());
    take(used);
  }

  private void take(TlsFiles.Material material) {
    setKeyStore(material.own());
    setTrustStore(material.trusted().orElse(material.own()));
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
    TlsFiles.Material now = files.current();
    if (now != used) {
      renew(now);
    }
  }

  private synchronized void renew(TlsFiles.Material now) {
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
