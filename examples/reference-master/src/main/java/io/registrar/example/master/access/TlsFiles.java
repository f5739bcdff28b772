package io.registrar.example.master.access;

import io.registrar.login.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The server certificate, its key and the client CA, reloaded on change. Thread-safe. */
public final class TlsFiles {
  private final Path certificate;
  private final boolean hasClientCa;
  private final WatchedFiles<Material> watched;

  private TlsFiles(Path certificate, boolean hasClientCa, WatchedFiles<Material> watched) {
    this.certificate = certificate;
    this.hasClientCa = hasClientCa;
    this.watched = watched;
  }

  /**
   * The loaded key material.
   *
   * @param own certificate and key
   * @param until when the certificate expires
   * @param trusted the client CAs; empty if client certificates are not accepted
   */
  public record Material(KeyStore own, Instant until, Optional<KeyStore> trusted) {}

  /**
   * Reads the files.
   *
   * @param authority the client CA, if any
   * @throws IOException if a file is unusable or the key does not match; the message says which
   */
  public static TlsFiles open(Path certificate, Path key, Optional<Path> authority)
      throws IOException {
    List<Path> files = new ArrayList<>(List.of(certificate, key));
    authority.ifPresent(files::add);
    return new TlsFiles(
        certificate,
        authority.isPresent(),
        new WatchedFiles<>(files, () -> read(certificate, key, authority)));
  }

  private static Material read(Path certificate, Path key, Optional<Path> authority)
      throws IOException {
    KeyStore own = Pem.identity(certificate, key);
    X509Certificate first = Pem.certificates(certificate).get(0);
    return new Material(
        own,
        first.getNotAfter().toInstant(),
        authority.isPresent() ? Optional.of(Pem.authorities(authority.get())) : Optional.empty());
  }

  void readAgain() {
    watched.readAgain();
  }

  /** The current key material. */
  public Material current() {
    return watched.current();
  }

  /** Whether clients can log in by a certificate. */
  public boolean believesClients() {
    return hasClientCa;
  }

  /** The time until the certificate expires; negative if it has expired. */
  public Duration left(Instant now) {
    return Duration.between(now, current().until());
  }

  /** The certificate's path, subject and expiry, for messages. */
  public String describe() {
    try {
      Material now = current();
      X509Certificate shown =
          (X509Certificate) now.own().getCertificate(now.own().aliases().nextElement());
      return "the certificate in "
          + certificate
          + " (of "
          + shown.getSubjectX500Principal()
          + ", valid until "
          + now.until()
          + ")";
    } catch (GeneralSecurityException e) {
      return "the certificate in " + certificate;
    }
  }
}
