package io.registrar.admin.internal.access;

import io.registrar.internal.base.net.WatchedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The credentials file. Changes take effect within two seconds. Thread-safe.
 *
 * <p>Logging in with generated secrets lowers the rate of requests by less than a tenth ({@code
 * LoginCostTest}).
 */
public final class CredentialsFile {
  private final WatchedFiles<Credentials> watched;

  private CredentialsFile(WatchedFiles<Credentials> watched) {
    this.watched = watched;
  }

  /**
   * Reads the file.
   *
   * @throws IOException if it is unreadable or invalid; the message contains no secret
   */
  public static CredentialsFile open(Path file) throws IOException {
    return new CredentialsFile(new WatchedFiles<>(List.of(file), () -> Credentials.read(file)));
  }

  void readAgain() {
    watched.readAgain();
  }

  Credentials current() {
    return watched.current();
  }
}
