package io.registrar.internal.base.net;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * A certificate, its key and the authorities, as read together.
 *
 * @param chain the certificate of the key, followed by its issuers
 * @param key the private key
 * @param trusted the authorities, if any were given
 */
public record TlsMaterial(List<X509Certificate> chain, PrivateKey key, Optional<KeyStore> trusted) {
  /**
   * Reads the files. The certificates may be in any order; those not needed are left out.
   *
   * @throws IOException if one cannot be used, or the key fits no certificate; says which
   */
  public static TlsMaterial read(Path certificate, Path key, Optional<Path> authority)
      throws IOException {
    PemReader certificates = new PemReader(certificate);
    PemReader keys = key.equals(certificate) ? certificates : new PemReader(key);
    Optional<KeyStore> trusted =
        authority.isEmpty()
            ? Optional.empty()
            : Optional.of(new PemReader(authority.get()).authorities());
    IOException mismatch =
        new IOException("the key in " + key + " is not that of the certificate in " + certificate);
    List<X509Certificate> all = certificates.certificates();
    for (X509Certificate own : all) {
      try {
        PrivateKey secret = keys.key(own.getPublicKey());
        if (isPair(own, secret)) {
          return new TlsMaterial(chain(own, all), secret, trusted);
        }
      } catch (GeneralSecurityException e) {
        mismatch.addSuppressed(e);
      }
    }
    throw mismatch;
  }

  private static boolean isPair(X509Certificate certificate, PrivateKey key)
      throws GeneralSecurityException {
    Signature signature =
        Signature.getInstance(
            switch (key.getAlgorithm()) {
              case "RSA" -> "SHA256withRSA";
              case "EC" -> "SHA256withECDSA";
              default -> key.getAlgorithm();
            });
    signature.initSign(key);
    signature.update((byte) 1); // Java 17 verifies no Ed25519 signature of nothing
    byte[] signed = signature.sign();
    signature.initVerify(certificate.getPublicKey());
    signature.update((byte) 1);
    return signature.verify(signed);
  }

  private static List<X509Certificate> chain(X509Certificate own, List<X509Certificate> all) {
    List<X509Certificate> chain = new ArrayList<>(List.of(own));
    for (int i = 0; i < chain.size(); i++) {
      X509Certificate last = chain.get(i);
      all.stream()
          .filter(next -> !chain.contains(next) && issued(next, last))
          .findFirst()
          .ifPresent(chain::add);
    }
    return List.copyOf(chain);
  }

  private static boolean issued(X509Certificate issuer, X509Certificate certificate) {
    try {
      certificate.verify(issuer.getPublicKey());
      return issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
    } catch (GeneralSecurityException e) {
      return false; // signed with another key
    }
  }

  /** The chain and the key, under an empty password. */
  public KeyStore own() {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry("own", key, new char[0], chain.toArray(new X509Certificate[0]));
      return store;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("this Java cannot keep the key of " + describe(), e);
    }
  }

  /** Accepts what the authorities issued. */
  public X509TrustManager trust() {
    try {
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(trusted.orElseThrow());
      return (X509TrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java has no PKIX trust manager", e);
    }
  }

  /** When the certificate expires. */
  public Instant until() {
    return chain.get(0).getNotAfter().toInstant();
  }

  /** The subject, issuer and expiry, for messages. */
  public String describe() {
    X509Certificate own = chain.get(0);
    return "%s, by %s, valid until %s"
        .formatted(own.getSubjectX500Principal(), own.getIssuerX500Principal(), until());
  }

  @Override
  public String toString() {
    return describe(); // never the key
  }
}
