package io.registrar.admin.internal.access;

import io.registrar.internal.tools.login.DrawnSecret;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.security.crypto.bcrypt.BCrypt;

/** The stored verifier of a credential. It never appears in string representations. */
sealed interface CredentialHash {
  /** Authenticates only by a CA-issued client certificate with this name. */
  record Certificate() implements CredentialHash {}

  /** The SHA-256 hash of a randomly generated secret. */
  record Generated(byte[] hash) implements CredentialHash {
    boolean verify(byte[] shown) {
      return MessageDigest.isEqual(hash, shown);
    }

    @Override
    public String toString() {
      return "a generated secret";
    }
  }

  /**
   * A bcrypt password hash. A successful check is cached, because the console sends several
   * requests per second. Thread-safe.
   */
  final class Password implements CredentialHash {
    private final String salt = UUID.randomUUID().toString();
    private final String hash;
    private volatile byte @Nullable [] cached;

    Password(String hash) {
      this.hash = hash;
    }

    /** Whether the password matches the cached successful check. */
    boolean matchesCached(String shown) {
      byte[] before = cached;
      return before != null && MessageDigest.isEqual(before, fastHash(shown));
    }

    /** Takes a tenth of a second. */
    boolean verify(String shown) {
      boolean right = BCrypt.checkpw(shown, hash);
      if (right) {
        cached = fastHash(shown);
      }
      return right;
    }

    private byte[] fastHash(String shown) {
      return DrawnSecret.hash(salt + shown);
    }

    @Override
    public String toString() {
      return "a password";
    }
  }

  /**
   * Parses the proof field of a credentials line.
   *
   * @throws IllegalArgumentException if it is malformed; the message omits the text
   */
  static CredentialHash read(String text) {
    if (text.equals("certificate")) {
      return new Certificate();
    }
    if (text.matches(DrawnSecret.PREFIX + "[0-9a-f]{64}")) {
      return new Generated(HexFormat.of().parseHex(text.substring(DrawnSecret.PREFIX.length())));
    }
    if (text.matches("[$]2[aby][$][0-9]{2}[$][./A-Za-z0-9]{53}")) {
      return new Password(text);
    }
    throw new IllegalArgumentException(
        "the proof must be sha256: and 64 digits, a bcrypt hash, or the word certificate;"
            + " 'registrar credential' writes such lines");
  }
}
