package io.registrar.cli.credential;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.registrar.internal.base.disk.NamedFiles;
import io.registrar.internal.base.disk.OwnerOnly;
import io.registrar.internal.base.disk.SavedText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * Edits the masters' credentials file, which has one credential per line, by replacing it
 * atomically.
 */
record CredentialsFileEditor(Path path) {
  /** Edits, one caller at a time. Takes effect only if the secrets could be {@code printed}. */
  void change(UnaryOperator<List<String>> edit, BooleanSupplier printed) throws IOException {
    if (NamedFiles.isStream(path)) {
      throw new IOException("--file must be a regular file");
    }
    Path real = NamedFiles.followed(path);
    Path lock = real.resolveSibling(real.getFileName() + ".lock");
    Path next = real.resolveSibling(real.getFileName() + ".new");
    // The lock file is deleted so as not to bar another user. Who waited on it must start again.
    while (true) {
      try (FileChannel held = FileChannel.open(lock, CREATE, WRITE, NOFOLLOW_LINKS);
          FileLock turn = held.lock();
          FileChannel named = FileChannel.open(lock, CREATE, WRITE, NOFOLLOW_LINKS)) {
        if (isLockedHere(named)) {
          try {
            write(real, next, edit);
            if (!printed.getAsBoolean()) {
              throw new IOException("standard output cannot be written");
            }
            NamedFiles.replace(next, real);
            return;
          } finally {
            Files.deleteIfExists(next);
            Files.delete(lock);
          }
        }
      }
    }
  }

  private static boolean isLockedHere(FileChannel file) throws IOException {
    try (FileLock other = file.tryLock()) {
      return false;
    } catch (OverlappingFileLockException e) {
      return true;
    }
  }

  /** Writes the edited lines to {@code next}, for those who can read {@code real}. */
  static void write(Path real, Path next, UnaryOperator<List<String>> edit) throws IOException {
    boolean exists = Files.exists(real);
    List<String> lines = edit.apply(exists ? SavedText.lines(real) : List.of());
    Files.deleteIfExists(next);
    OwnerOnly.createFile(next);
    Files.writeString(next, String.join("\n", lines) + "\n", WRITE);
    try (FileChannel channel = FileChannel.open(next, WRITE)) {
      if (exists && OwnerOnly.hasModes(real)) {
        copyOwnership(real, next);
      } else if (exists) {
        copyAcl(real, next);
      }
      channel.force(true); // the owner too
    }
  }

  /** As {@link #copyOwnership}. There are ACLs here, or {@code next} would have been refused. */
  private static void copyAcl(Path file, Path next) throws IOException {
    AclFileAttributeView original = Files.getFileAttributeView(file, AclFileAttributeView.class);
    AclFileAttributeView view = Files.getFileAttributeView(next, AclFileAttributeView.class);
    if (!view.getOwner().equals(original.getOwner())) {
      view.setOwner(original.getOwner());
    }
    view.setAcl(original.getAcl());
  }

  /** Copies owner, group and permissions, because masters may run as a different user. */
  private static void copyOwnership(Path file, Path next) throws IOException {
    PosixFileAttributes original = Files.readAttributes(file, PosixFileAttributes.class);
    PosixFileAttributeView view = Files.getFileAttributeView(next, PosixFileAttributeView.class);
    PosixFileAttributes current = view.readAttributes();
    if (!current.group().equals(original.group())) {
      view.setGroup(original.group());
    }
    if (!current.owner().equals(original.owner())) {
      view.setOwner(original.owner());
    }
    view.setPermissions(original.permissions());
  }
}
