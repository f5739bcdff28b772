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

/**
 * What a master shows its clients, and which of their certificates it believes; read again when a
 * file changes. Thread-safe.
 */
public final class TlsFiles {
  private final Path certificate;
  private final boolean believing;
  private final WatchedFiles<Material> watched;

  private TlsFiles(Path certificate, boolean believing, WatchedFiles<Material> watched) {
    this.certificate = certificate;
    this.believing = believing;
    this.watched = watched;
  }

  /**
   * What the files hold.
   *
   * @param own certificate and key
   * @param until when the certificate is valid
   * @param trusted whose clients are believed; empty for nobody's
   */
  public record Material(KeyStore own, Instant until, Optional<KeyStore> trusted) {}

  /**
   * Reads them.
   *
   * @param authority whose clients are believed, if anybody's
   * @throws IOException if one cannot be used, or they do not belong together; says which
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

  /** What they hold now. */
  public Material current() {
    return watched.current();
  }

  /** Whether clients can log in by a certificate. */
  public boolean believesClients() {
    return believing;
  }

  /** How long the certificate is valid yet; negative if it is not. */
  public Duration left(Instant now) {
    return Duration.between(now, current().until());
  }

  /** The certificate, for a sentence: where it is, whose, and until when. */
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
