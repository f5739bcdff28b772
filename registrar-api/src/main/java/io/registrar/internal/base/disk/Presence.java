package io.registrar.internal.base.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/**
 * Whether something is at a path. {@link Files#exists} and {@link Files#isDirectory} also say no
 * when they cannot tell; these throw. Links are followed.
 */
public final class Presence {
  private Presence() {}

  public static boolean exists(Path path) throws IOException {
    return attributes(path).isPresent();
  }

  public static boolean isDirectory(Path path) throws IOException {
    return attributes(path).filter(BasicFileAttributes::isDirectory).isPresent();
  }

  private static Optional<BasicFileAttributes> attributes(Path path) throws IOException {
    try {
      return Optional.of(Files.readAttributes(path, BasicFileAttributes.class));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      Path parent = path.toAbsolutePath().getParent();
      if (parent == null || isDirectory(parent)) {
        throw e;
      }
      return Optional.empty(); // below a file, for which Java has no exception of its own
    }
  }
}
