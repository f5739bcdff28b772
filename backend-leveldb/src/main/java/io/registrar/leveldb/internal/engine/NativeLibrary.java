package io.registrar.leveldb.internal.engine;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.fusesource.leveldbjni.JniDBFactory;
import org.fusesource.leveldbjni.internal.NativeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads LevelDB's native library. Its own loader unpacks a copy below {@code java.io.tmpdir}, and
 * leaves it there when the process is killed. Here the copy is deleted as soon as it is loaded,
 * where the system allows it (Windows does not), and so is what earlier processes have left.
 */
final class NativeLibrary {
  private static final Logger LOG = LoggerFactory.getLogger(NativeLibrary.class);

  /** The system property that sets where the library's loader unpacks it. */
  private static final String PATH_PROPERTY = "library.leveldbjni.path";

  private static final String STALE_COPIES = "{lib,}leveldbjni-{32,64}-*";
  private static final String DIRECTORY_PREFIX = "registrar-leveldb-";

  /** Another process may be about to load what it has just unpacked. */
  private static final Duration UNPACKED_WITHIN = Duration.ofMinutes(10);

  private NativeLibrary() {}

  /**
   * Loads it, once.
   *
   * @throws LinkageError if it cannot be loaded here, such as where {@code java.io.tmpdir} is
   *     mounted noexec, or if its classes have been relocated
   */
  static synchronized JniDBFactory load() {
    JniDBFactory factory = unpackAndLoad();
    // The JVM binds a native method only at its first call, and by the name of its class.
    NativeBuffer.create(1).delete();
    return factory;
  }

  private static JniDBFactory unpackAndLoad() {
    if (System.getProperty(PATH_PROPERTY) != null) {
      return JniDBFactory.factory; // the directory is already configured; delete nothing there
    }
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    Path own;
    try {
      own = Files.createTempDirectory(temporary, DIRECTORY_PREFIX);
    } catch (IOException e) {
      LOG.debug("cannot create a temporary directory; the library's loader uses its default", e);
      return JniDBFactory.factory;
    }
    System.setProperty(PATH_PROPERTY, own.toString());
    try {
      return JniDBFactory.factory;
    } finally {
      System.clearProperty(PATH_PROPERTY);
      delete(own);
      deleteStaleCopies(temporary, Instant.now().minus(UNPACKED_WITHIN));
    }
  }

  /** Deletes older copies. This does not affect a process that has already loaded one. */
  static void deleteStaleCopies(Path temporary, Instant before) {
    for (String name : new String[] {STALE_COPIES, DIRECTORY_PREFIX + "[0-9]*"}) {
      try (DirectoryStream<Path> copies = Files.newDirectoryStream(temporary, name)) {
        for (Path copy : copies) {
          if (Files.getLastModifiedTime(copy, LinkOption.NOFOLLOW_LINKS)
              .toInstant()
              .isBefore(before)) {
            delete(copy);
          }
        }
      } catch (IOException e) {
        LOG.debug("cannot delete old copies of the library in {}", temporary, e);
      }
    }
  }

  /** Anyone can create names here, so this deletes only the library's files and follows no link. */
  private static void delete(Path copy) {
    try {
      if (Files.isDirectory(copy, LinkOption.NOFOLLOW_LINKS)) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(copy, STALE_COPIES)) {
          for (Path file : files) {
            Files.delete(file);
          }
        }
        Files.delete(copy);
      } else if (!copy.getFileName().toString().startsWith(DIRECTORY_PREFIX)) {
        Files.delete(copy);
      }
    } catch (IOException e) {
      LOG.debug(
          "cannot delete {}: it belongs to another user, is in use, or holds other files", copy, e);
    }
  }
}
