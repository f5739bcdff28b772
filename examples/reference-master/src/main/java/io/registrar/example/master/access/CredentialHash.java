package io.registrar.example.master.access;

import io.registrar.login.DrawnSecret;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.security.crypto.bcrypt.BCrypt;

/** What is kept to know somebody by. A text never shows it. */
sealed interface CredentialHash {
  /** A certificate of the authority alone, which names it. */
  record Certificate() implements CredentialHash {}

  /** The SHA-256 of a secret that was drawn. */
  record Drawn(byte[] hash) implements CredentialHash {
    boolean isOf(byte[] shown) {
      return MessageDigest.isEqual(hash, shown);
    }

    @Override
    public String toString() {
      return "a drawn secret";
    }
  }

  /**
   * A person's password, hashed slowly (bcrypt). What has passed once is known again at once: a
   * page asks several times a second. Thread-safe.
   */
  final class Password implements CredentialHash {
    private final String salt = UUID.randomUUID().toString();
    private final String hash;
    private volatile byte @Nullable [] passed;

    Password(String hash) {
      this.hash = hash;
    }

    /** Whether it is the one that has passed before. */
    boolean hasPassed(String shown) {
      byte[] before = passed;
      return before != null && MessageDigest.isEqual(before, quick(shown));
    }

    /** Takes a tenth of a second. */
    boolean isOf(String shown) {
      boolean right = BCrypt.checkpw(shown, hash);
      if (right) {
        passed = quick(shown);
      }
      return right;
    }

    private byte[] quick(String shown) {
      return DrawnSecret.hash(salt + shown);
    }

    @Override
    public String toString() {
      return "a password";
    }
  }

  /**
   * Reads what the file has.
   *
   * @throws IllegalArgumentException if it is none of these; does not show it
   */
  static CredentialHash read(String text) {
    if (text.equals("certificate")) {
      return new Certificate();
    }
    if (text.matches(DrawnSecret.PREFIX + "[0-9a-f]{64}")) {
      return new Drawn(HexFormat.of().parseHex(text.substring(DrawnSecret.PREFIX.length())));
    }
    if (text.matches("[$]2[aby][$][0-9]{2}[$][./A-Za-z0-9]{53}")) {
      return new Password(text);
    }
    throw new IllegalArgumentException(
        "what it is known by is sha256: and 64 digits, a bcrypt hash, or the word certificate;"
            + " 'registrar credential' makes such lines");
  }
}
