package io.registrar.internal.base.library;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Registrar's own version. The manifest will not do: a module cannot read it through its package,
 * and a program that is packed into one jar has only its own.
 */
public final class LibraryVersion {
  /** Empty if the file that the build writes was left out in packing. */
  public static final String TEXT = read();

  private LibraryVersion() {}

  private static String read() {
    try (InputStream file = LibraryVersion.class.getResourceAsStream("version.txt")) {
      return file == null ? "" : new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException("version.txt cannot be read from Registrar's jar", e);
    }
  }
}
