package io.registrar.internal.tools.login;

import io.registrar.internal.base.value.Sha256;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Random 256-bit secrets. They cannot be guessed, so storing a fast hash is safe, and
 * authentication stays cheap when twenty thousand agents reconnect at once.
 */
public final class DrawnSecret {
  /** The prefix of a stored hash. */
  public static final String PREFIX = "sha256:";

  private static final int BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private DrawnSecret() {}

  /** Generates a secret: 43 letters, digits, {@code -} and {@code _}. */
  public static String draw() {
    byte[] bits = new byte[BYTES];
    RANDOM.nextBytes(bits);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bits);
  }

  /** The stored form of a secret: the prefix and its hash in hexadecimal. */
  public static String kept(String secret) {
    return PREFIX + HexFormat.of().formatHex(hash(secret));
  }

  /** The SHA-256 of a secret. */
  public static byte[] hash(String secret) {
    return Sha256.of(secret);
  }
}
