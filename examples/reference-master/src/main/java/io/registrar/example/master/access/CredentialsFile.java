package io.registrar.example.master.access;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The file that says who may do what; changes hold within two seconds. Thread-safe. */
public final class CredentialsFile {
  private final WatchedFiles<Credentials> watched;

  private CredentialsFile(WatchedFiles<Credentials> watched) {
    this.watched = watched;
  }

  /**
   * Reads it.
   *
   * @throws IOException if it cannot be used; says why, and no secret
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
