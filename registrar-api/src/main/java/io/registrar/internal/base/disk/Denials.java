package io.registrar.internal.base.disk;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import org.slf4j.LoggerFactory;

/**
 * What to do when Windows denies a rename or a deletion because another program has the file open,
 * as virus scanners do for a moment. On other systems, a change is tried once and fails as it is.
 */
public enum Denials {
  /** Logs the file's name, and tries again for five seconds, or until an interrupt. */
  RETRY,
  /** For a caller that holds a lock, or that comes back by itself. */
  REPORT;

  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final long PAUSE_MILLIS = 100;

  /** A change that can be repeated after a denial. */
  public interface Change<T> {
    T make() throws IOException;
  }

  /** Renames atomically, and replaces any file of the new name. */
  public void move(Path from, Path to) throws IOException {
    during(to, () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
  }

  public void delete(Path file) throws IOException {
    during(
        file,
        () -> {
          Files.delete(file);
          return file;
        });
  }

  public boolean deleteIfExists(Path file) throws IOException {
    return during(file, () -> Files.deleteIfExists(file));
  }

  /**
   * Makes a change of this file. One that needs a lock takes it for each attempt, so that nobody
   * else waits.
   *
   * @throws DeniedFileException if the last attempt was denied
   */
  public <T> T during(Path file, Change<T> change) throws IOException {
    Long end = null; // by System.nanoTime, from the first denial on
    while (true) {
      try {
        return change.make();
      } catch (FileSystemException e) {
        if (!isDenial(e)) {
          throw e;
        }
        if (end == null && this == RETRY) {
          end = System.nanoTime() + PATIENCE.toNanos();
          LoggerFactory.getLogger(Denials.class)
              .warn("{} cannot be changed, as if another program had it open; trying again", file);
        }
        if (end == null || System.nanoTime() - end >= 0 || !pause()) {
          throw e instanceof DeniedFileException ? e : new DeniedFileException(e);
        }
      }
    }
  }

  /**
   * Java gives a sharing violation no class of its own, and its reason is in the system's language.
   * But nobody has a file open that could not be created, as on a full disk.
   */
  private static boolean isDenial(FileSystemException e) {
    return e instanceof DeniedFileException
        || (System.getProperty("os.name").startsWith("Windows")
            && (e instanceof AccessDeniedException || e.getClass() == FileSystemException.class)
            && (e.getFile() == null || !Files.notExists(Path.of(e.getFile()))));
  }

  private static boolean pause() {
    try {
      Thread.sleep(PAUSE_MILLIS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
