package io.registrar.login;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Loads PEM files for the JDK's TLS classes. */
public final class Pem {
  /** The password of the in-memory key stores. */
  public static final String PASSWORD = "";

  private static final Pattern KEY =
      Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]*)-----END PRIVATE KEY-----");

  private Pem() {}

  /**
   * The certificates in a file, in their order.
   *
   * @throws IOException if there is none
   */
  public static List<X509Certificate> certificates(Path file) throws IOException {
    try {
      List<X509Certificate> certificates =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(file)))
              .stream()
              .map(X509Certificate.class::cast)
              .toList();
      if (certificates.isEmpty()) {
        throw new IOException(file + " holds no certificate");
      }
      return certificates;
    } catch (GeneralSecurityException e) {
      throw new IOException(file + " holds no certificates in PEM: " + e.getMessage(), e);
    }
  }

  /**
   * Loads a certificate chain and its private key.
   *
   * @throws IOException if a file cannot be read, or the key is not that of the certificate
   */
  public static KeyStore identity(Path certificate, Path key) throws IOException {
    List<X509Certificate> chain = certificates(certificate);
    try {
      PrivateKey secret = key(key, chain.get(0).getPublicKey().getAlgorithm());
      KeyPairs.requirePair(chain.get(0).getPublicKey(), secret);
      KeyStore store = empty();
      store.setKeyEntry("own", secret, PASSWORD.toCharArray(), chain.toArray(new Certificate[0]));
      return store;
    } catch (GeneralSecurityException e) {
      throw new IOException(
          "the certificate in "
              + certificate
              + " and the key in "
              + key
              + " do not match: "
              + e.getMessage(),
          e);
    }
  }

  /** Loads CA certificates into a trust store. */
  public static KeyStore authorities(Path file) throws IOException {
    List<X509Certificate> certificates = certificates(file);
    try {
      KeyStore store = empty();
      for (int i = 0; i < certificates.size(); i++) {
        store.setCertificateEntry("authority-" + i, certificates.get(i));
      }
      return store;
    } catch (GeneralSecurityException e) {
      throw new IOException(file + " cannot be used: " + e.getMessage(), e);
    }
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
      throw new IOException("TLS cannot be used: " + e.getMessage(), e);
    }
  }

  private static KeyStore empty() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  private static PrivateKey key(Path file, String algorithm)
      throws IOException, GeneralSecurityException {
    Matcher found = KEY.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
    if (!found.find()) {
      throw new IOException(
          file
              + " holds no private key in PKCS #8 PEM, which begins with BEGIN PRIVATE KEY"
              + " (openssl pkcs8 -topk8 -nocrypt makes one)");
    }
    try {
      byte[] der = Base64.getMimeDecoder().decode(found.group(1));
      return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der));
    } catch (IllegalArgumentException e) {
      throw new IOException(file + " holds no " + algorithm + " key: " + e.getMessage(), e);
    }
  }
}
