package io.registrar.internal.base.disk;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.attribute.PosixFilePermission.OWNER_WRITE;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import org.slf4j.LoggerFactory;

/** What a user's path may name besides a regular file: {@code -}, a link, a pipe or a device. */
public final class NamedFiles {
  /** Standard input or output. A file of this name is {@code ./-}. */
  public static final Path STANDARD = Path.of("-");

  private NamedFiles() {}

  /** Whether it can be neither replaced nor read twice. */
  public static boolean isStream(Path name) throws IOException {
    return name.equals(STANDARD)
        || (Files.exists(name) && Files.readAttributes(name, BasicFileAttributes.class).isOther())
        || isDescriptor(followed(name));
  }

  /** Whether it is standard output, by whatever name. */
  public static boolean isStandardOutput(Path name) throws IOException {
    Path out = Path.of("/dev/stdout");
    return name.equals(STANDARD)
        || (isStream(name) && Files.exists(out) && Files.isSameFile(name, out));
  }

  /** Where its links lead, which may not exist yet. Stops at an open descriptor. */
  public static Path followed(Path name) throws IOException {
    Path path = name.toAbsolutePath();
    while (Files.isSymbolicLink(path) && !isDescriptor(path)) {
      if (!Files.notExists(path)) {
        Files.size(path); // fails for a loop, and for a link that the system would not follow
      }
      path = path.resolveSibling(Files.readSymbolicLink(path));
    }
    return path;
  }

  /** Opens a stream for appending; waits for a pipe's reader. Standard output is never closed. */
  public static FileOutputStream append(Path stream) throws IOException {
    if (isStandardOutput(stream)) {
      return new FileOutputStream(FileDescriptor.out) {
        @Override
        public void close() {}
      };
    }
    // Reject a read-only descriptor (/dev/fd/N). Linux would reopen its file for writing, and that
    // may be one of the JVM's own files.
    if (OwnerOnly.hasModes(stream)
        && !Files.getPosixFilePermissions(followed(stream), NOFOLLOW_LINKS).contains(OWNER_WRITE)) {
      throw new IOException(stream + " is not open for writing");
    }
    return new FileOutputStream(stream.toFile(), true);
  }

  interface Sync {
    void of(Path directory) throws IOException;
  }

  /** Renames a file over its sibling; durably, unless the directory cannot be synced at all. */
  public static void replace(Path written, Path name) throws IOException {
    replace(written, name, DirectorySync::sync);
  }

  static void replace(Path written, Path name, Sync sync) throws IOException {
    Path directory = name.resolveSibling(".");
    boolean syncs = true;
    try {
      sync.of(directory); // test before renaming: Java has no errno to signal "unsupported"
    } catch (IOException e) {
      if (DeviceError.is(e)) {
        throw e;
      }
      syncs = false;
      LoggerFactory.getLogger(NamedFiles.class).warn("cannot sync {}: {}", directory, e.toString());
    }
    Denials.RETRY.during(
        name,
        () ->
            Files.move(
                written,
                name,
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING));
    try {
      if (syncs) {
        sync.of(directory);
      }
    } catch (IOException e) {
      throw new SyncFailedException(name + " is written, but may not survive a power loss: " + e);
    }
  }

  private static boolean isDescriptor(Path path) throws IOException {
    return Files.exists(path)
        && path.resolveSibling(".").toRealPath().toString().matches("/(dev|proc/.+)/fd");
  }
}
