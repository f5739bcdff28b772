package io.registrar.log.internal.transport;

import io.registrar.log.paxos.MemberId;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts the CA that is current at each handshake. A server's certificate must name the dialed
 * member id; host names are not checked. Thread-safe.
 */
final class ReloadingTrust extends X509ExtendedTrustManager {
  private final Supplier<PemMaterial> source;
  private final Optional<MemberId> to;

  /**
   * @param to the expected server; empty to accept any member. Ignored for incoming connections
   */
  ReloadingTrust(Supplier<PemMaterial> source, Optional<MemberId> to) {
    this.source = source;
    this.to = to;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    source.get().trust().checkClientTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    source.get().trust().checkServerTrusted(chain, type);
    Set<MemberId> named = MemberNames.of(chain[0]);
    boolean right = to.isPresent() ? named.contains(to.get()) : !named.isEmpty();
    if (!right) {
      throw new CertificateException(
          "the certificate shown is "
              + (named.isEmpty() ? "not a member's" : "for " + named)
              + ", not for "
              + to.map(MemberNames::nameOf).orElse("any member"));
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkServerTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkServerTrusted(chain, type);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return source.get().trust().getAcceptedIssuers();
  }
}
