package io.registrar.zookeeper.internal.client;

import io.registrar.internal.base.backend.UnreadableLoginException;
import io.registrar.internal.base.disk.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A user and a password for ZooKeeper's digest scheme. Its string form never shows the password.
 *
 * @param user the user's name, without a colon
 * @param password the secret
 */
public record DigestCredentials(String user, String password) {
  /** The scheme's name in ZooKeeper. */
  static final String SCHEME = "digest";

  /** The largest credentials file that is read, in bytes. */
  private static final long MAX_FILE_BYTES = 4096;

  /**
   * Reads {@code user:password}.
   *
   * @throws IllegalArgumentException if it is not of that form; the text is not shown
   */
  static DigestCredentials parse(String text) {
    int colon = text.indexOf(':');
    if (colon <= 0 || colon == text.length() - 1) {
      throw new IllegalArgumentException(
          "credentials are user:password, and neither may be empty (the text is not shown)");
    }
    return new DigestCredentials(text.substring(0, colon), text.substring(colon + 1));
  }

  /**
   * Reads a file whose one line is {@code user:password}.
   *
   * @throws IllegalArgumentException if it cannot be read or is not of that form
   */
  public static DigestCredentials read(Path file) {
    try {
      if (Files.size(file) > MAX_FILE_BYTES) {
        throw new IllegalArgumentException(
            "the credentials file " + file + " is longer than " + MAX_FILE_BYTES + " bytes");
      }
      return parse(SavedText.read(file).strip());
    } catch (IOException e) {
      throw new UnreadableLoginException(
          "the credentials file " + file + " cannot be read: " + e, e);
    } catch (IllegalArgumentException e) { // as while the file is being rewritten
      throw new UnreadableLoginException(String.valueOf(e.getMessage()), e);
    }
  }

  /** The authentication data sent to ZooKeeper. */
  byte[] bytes() {
    return (user + ":" + password).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return "user " + user;
  }
}
