package io.registrar.log.internal.transport;

import io.registrar.log.net.Security;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reloads the certificate, key and CA files when they change. They are checked on new connections,
 * at most once a second. While they are inconsistent, as during rotation, the previous contents
 * stay in use. Thread-safe.
 */
final class PemFiles {
  private static final long RECHECK_NANOS = Duration.ofSeconds(1).toNanos();
  private static final Duration EXPIRY_WARNING = Duration.ofDays(14);

  private final Security.MutualTls files;
  private final Optional<MemberId> self;
  private final ThrottledLog log = new ThrottledLog();
  private PemMaterial current;
  private List<Object> fingerprints;
  private long lastChecked = System.nanoTime();

  /**
   * Reads the files.
   *
   * @param self the member id that the certificate must name; empty for a client
   * @throws IOException they cannot be used; says why
   */
  PemFiles(Security.MutualTls files, Optional<MemberId> self) throws IOException {
    this.files = files;
    this.self = self;
    this.fingerprints = fingerprints(files);
    this.current = read();
  }

  synchronized PemMaterial current() {
    long now = System.nanoTime();
    if (now - lastChecked >= RECHECK_NANOS) {
      lastChecked = now;
      try {
        List<Object> found = fingerprints(files);
        if (!found.equals(fingerprints)) {
          current = read();
          fingerprints = found;
        }
      } catch (IOException e) {
        log.warn("files", "Keeping the certificate and key read before: {}", e.toString());
      }
    }
    return current;
  }

  /** Describes this member's certificate for messages. */
  String describe(Instant now) {
    return files.certificate() + " (" + current().describe(now) + ")";
  }

  private PemMaterial read() throws IOException {
    PemMaterial material = PemMaterial.read(files);
    Instant now = Instant.now();
    if (material.left(now).compareTo(EXPIRY_WARNING) < 0) {
      log.warn(
          "expiry",
          "The certificate in {} has expired, or soon will: {}; put a new one into the file, which is"
              + " read again",
          files.certificate(),
          material.describe(now));
    }
    if (self.isPresent()) {
      material.checkNames(self.get(), files.certificate());
    }
    return material;
  }

  private static List<Object> fingerprints(Security.MutualTls files) throws IOException {
    List<Object> fingerprints = new ArrayList<>();
    for (Path file : List.of(files.certificate(), files.key(), files.authority())) {
      BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
      fingerprints.add(attributes.lastModifiedTime());
      fingerprints.add(attributes.size());
      fingerprints.add(String.valueOf(attributes.fileKey()));
    }
    return fingerprints;
  }
}
