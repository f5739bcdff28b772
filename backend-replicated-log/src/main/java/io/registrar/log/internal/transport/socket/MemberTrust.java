package io.registrar.log.internal.transport.socket;

import io.registrar.log.paxos.MemberId;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.X509TrustManager;

/**
 * Trusts the CA. A server's certificate must name the dialed member id; host names are not checked.
 * Thread-safe.
 */
public final class MemberTrust implements X509TrustManager {
  private final X509TrustManager authorities;
  private final Optional<MemberId> to;

  /**
   * @param to the expected server; empty to accept any member. Ignored for incoming connections
   */
  public MemberTrust(X509TrustManager authorities, Optional<MemberId> to) {
    this.authorities = authorities;
    this.to = to;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    authorities.checkClientTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    authorities.checkServerTrusted(chain, type);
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
  public X509Certificate[] getAcceptedIssuers() {
    return authorities.getAcceptedIssuers();
  }
}
