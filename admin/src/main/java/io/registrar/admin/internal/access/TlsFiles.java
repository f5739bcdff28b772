package io.registrar.admin.internal.access;

import io.registrar.internal.base.net.TlsMaterial;
import io.registrar.internal.base.net.WatchedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.slf4j.LoggerFactory;

/** The server certificate, its key and the client CA, reloaded on change. Thread-safe. */
public final class TlsFiles {
  private static final Duration EXPIRY_WARNING = Duration.ofDays(14);

  private final Path certificate;
  private final boolean hasClientCa;
  private final WatchedFiles<TlsMaterial> watched;

  private TlsFiles(Path certificate, boolean hasClientCa, WatchedFiles<TlsMaterial> watched) {
    this.certificate = certificate;
    this.hasClientCa = hasClientCa;
    this.watched = watched;
  }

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
        new WatchedFiles<>(files, () -> TlsMaterial.read(certificate, key, authority)));
  }

  void readAgain() {
    watched.readAgain();
  }

  /** The current key material. */
  public TlsMaterial current() {
    return watched.current();
  }

  /** Whether clients can log in by a certificate. */
  public boolean trustsClientCertificates() {
    return hasClientCa;
  }

  /** The time until the certificate expires; negative if it has expired. */
  public Duration left(Instant now) {
    return Duration.between(now, current().until());
  }

  /** Warns if the certificate has expired or expires soon. */
  public void warnOfExpiry(Instant now) {
    if (left(now).compareTo(EXPIRY_WARNING) < 0) {
      LoggerFactory.getLogger(TlsFiles.class)
          .warn(
              "{} {}; replace the file, which is reloaded automatically",
              describe(),
              left(now).isNegative() ? "HAS EXPIRED" : "expires soon");
    }
  }

  /** The certificate's path, subject and expiry, for messages. */
  public String describe() {
    return "the certificate in " + certificate + " (of " + current().describe() + ")";
  }

  /** Whether the authorities certify a client now; its connection may be older than they are. */
  public boolean certifies(SSLSession session, X509Certificate[] chain) {
    TlsMaterial now = current();
    try {
      if (session.getValue(TlsFiles.class.getName()) != now) {
        now.trust().checkClientTrusted(chain, "UNKNOWN");
        session.putValue(TlsFiles.class.getName(), now);
      }
      return true;
    } catch (CertificateException e) {
      return false;
    }
  }
}
