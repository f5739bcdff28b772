package io.registrar.leveldb;

import io.registrar.internal.Causes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** File operations that take no error for an absence, and whose failures name the file. */
final class StoreFiles {
  private StoreFiles() {}

  interface Change {
    void make() throws IOException;
  }

  /** Empty only if the system says that there is no such file. */
  static Optional<BasicFileAttributes> find(Path file) throws IOException {
    try {
      return Optional.of(Files.readAttributes(file, BasicFileAttributes.class));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  static boolean exists(Path file) throws IOException {
    return find(file).isPresent();
  }

  static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    } catch (UncheckedIOException e) {
      throw named(directory, Objects.requireNonNull(e.getCause()));
    }
  }

  static byte[] read(Path file) throws IOException {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw named(file, e);
    }
  }

  static void change(Path file, Change change) throws IOException {
    try {
      change.make();
    } catch (IOException e) {
      throw named(file, e);
    }
  }

  /** The JDK names the file when it fails to open it, but not when it fails to use it. */
  static IOException named(Path file, IOException e) {
    return e instanceof FileSystemException
        ? e
        : new IOException(file + ": " + Causes.message(e), e);
  }
}
