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
  private static final long LOOK_AGAIN_NANOS = Duration.ofSeconds(1).toNanos();
  private static final Duration SOON = Duration.ofDays(14);

  private final Security.MutualTls files;
  private final Optional<MemberId> self;
  private final ThrottledLog log = new ThrottledLog();
  private PemMaterial current;
  private List<Object> marks;
  private long looked = System.nanoTime();

  /**
   * Reads the files.
   *
   * @param self the member id that the certificate must name; empty for a client
   * @throws IOException they cannot be used; says why
   */
  PemFiles(Security.MutualTls files, Optional<MemberId> self) throws IOException {
    this.files = files;
    this.self = self;
    this.marks = marks(files);
    this.current = read();
  }

  synchronized PemMaterial current() {
    long now = System.nanoTime();
    if (now - looked >= LOOK_AGAIN_NANOS) {
      looked = now;
      try {
        List<Object> found = marks(files);
        if (!found.equals(marks)) {
          current = read();
          marks = found;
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
    if (material.left(now).compareTo(SOON) < 0) {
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

  private static List<Object> marks(Security.MutualTls files) throws IOException {
    List<Object> marks = new ArrayList<>();
    for (Path file : List.of(files.certificate(), files.key(), files.authority())) {
      BasicFileAttributes is = Files.readAttributes(file, BasicFileAttributes.class);
      marks.add(is.lastModifiedTime());
      marks.add(is.size());
      marks.add(String.valueOf(is.fileKey()));
    }
    return marks;
  }
}
