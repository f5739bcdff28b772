package io.registrar.internal.base.net;

import io.registrar.internal.base.message.Causes;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Loads PEM files for the JDK's TLS classes. */
public final class Pem {
  /** The password of the in-memory key stores. */
  public static final String PASSWORD = "";

  private Pem() {}

  /**
   * Loads a certificate chain and its private key.
   *
   * @throws IOException if a file cannot be read, or the key is not that of the certificate
   */
  public static KeyStore identity(Path certificate, Path key) throws IOException {
    return TlsMaterial.read(certificate, key, Optional.empty()).own();
  }

  /** Loads CA certificates into a trust store. */
  public static KeyStore authorities(Path file) throws IOException {
    return new PemReader(file).authorities();
  }

  /**
   * Builds a client's TLS context.
   *
   * @param authorities the trusted CAs; the JDK's defaults if absent
   * @param own the client certificate and key, if any
   */
  public static SSLContext client(Optional<Path> authorities, Optional<KeyStore> own)
      throws IOException {
    try {
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(authorities.isPresent() ? authorities(authorities.get()) : null);
      KeyManager[] keys = null;
      if (own.isPresent()) {
        KeyManagerFactory factory =
            KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(own.get(), PASSWORD.toCharArray());
        keys = factory.getKeyManagers();
      }
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("TLS cannot be used: " + Causes.message(e), e);
    }
  }
}
