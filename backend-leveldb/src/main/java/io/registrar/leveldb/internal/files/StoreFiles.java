package io.registrar.leveldb.internal.files;

import io.registrar.internal.base.disk.FileErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** File operations that take no error for an absence, and whose failures name the file. */
public final class StoreFiles {
  private StoreFiles() {}

  public interface Change {
    void make() throws IOException;
  }

  /** Empty only if the system says that there is no such file. */
  public static Optional<BasicFileAttributes> find(Path file) throws IOException {
    try {
      return Optional.of(Files.readAttributes(file, BasicFileAttributes.class));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  public static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    } catch (UncheckedIOException e) {
      throw FileErrors.named(directory, Objects.requireNonNull(e.getCause()));
    }
  }

  public static byte[] read(Path file) throws IOException {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw FileErrors.named(file, e);
    }
  }

  public static void change(Path file, Change change) throws IOException {
    try {
      change.make();
    } catch (IOException e) {
      throw FileErrors.named(file, e);
    }
  }
}
