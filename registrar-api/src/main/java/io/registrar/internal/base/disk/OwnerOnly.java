package io.registrar.internal.base.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.registrar.internal.base.disk.OwnerAcl.Creation;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Creates files and directories for records, which only their owner can read. One that exists keeps
 * its mode, which an operator may have chosen. Without POSIX modes they get an ACL of the owner
 * alone. Where that cannot be had either, an {@link IOException} names the file, and it is not
 * created.
 */
public final class OwnerOnly {
  private static final String FILE = "rw-------";
  private static final String TRIAL = ".registrar-acl-";

  private OwnerOnly() {}

  /** Opens a file for writing, and creates it if it is missing. */
  public static FileChannel open(Path file, StandardOpenOption how) throws IOException {
    if (hasModes(file)) {
      return FileChannel.open(file, Set.of(CREATE, WRITE, how), mode(FILE));
    }
    if (!Files.exists(file)) {
      try {
        createFile(NamedFiles.followed(file));
      } catch (FileAlreadyExistsException e) {
        if (!Files.isRegularFile(file)) {
          throw e;
        }
      }
    }
    // Without CREATE: if the file was rotated just now, the next must not get the default ACL.
    return FileChannel.open(file, WRITE, how);
  }

  /** As {@link DirectorySync#make}; missing parents get the default mode. */
  public static void makeDirectory(Path directory) throws IOException {
    Path parent = directory.toAbsolutePath().getParent();
    if (parent == null || Presence.exists(directory)) {
      DirectorySync.make(directory);
      return;
    }
    DirectorySync.make(parent);
    createDirectory(directory);
    DirectorySync.sync(parent);
  }

  /** Creates an empty file, which must not exist. */
  public static void createFile(Path file) throws IOException {
    create(file, FILE, trialFile(parent(file)), with -> Files.createFile(file, with));
  }

  /** Creates an empty file under an unused name. */
  public static Path createTempFile(Path directory, String prefix, String suffix)
      throws IOException {
    return create(
        directory.resolve(prefix + "N" + suffix),
        FILE,
        trialFile(directory),
        with -> Files.createTempFile(directory, prefix, suffix, with));
  }

  /** Makes private a file that is not an operator's. */
  public static void restrict(Path file) throws IOException {
    if (hasModes(file)) {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(FILE));
    } else {
      OwnerAcl.restrict(file, file);
    }
  }

  /** Whether its file system has POSIX modes, owners and groups. */
  public static boolean hasModes(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  /** Creates a directory in an existing parent, unless it exists. Syncs nothing. */
  static void createDirectory(Path directory) throws IOException {
    try {
      create(
          directory,
          "rwx------",
          with -> Files.createTempDirectory(parent(directory), TRIAL, with),
          with -> Files.createDirectory(directory, with));
    } catch (FileAlreadyExistsException e) {
      if (!Presence.isDirectory(directory)) {
        throw e;
      }
    }
  }

  private static Path create(Path name, String mode, Creation trial, Creation real)
      throws IOException {
    return hasModes(name) ? real.with(mode(mode)) : OwnerAcl.create(name, trial, real);
  }

  private static Creation trialFile(Path directory) {
    return with -> Files.createTempFile(directory, TRIAL, null, with);
  }

  private static Path parent(Path path) {
    return path.toAbsolutePath().resolveSibling(".");
  }

  private static FileAttribute<?> mode(String mode) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
  }
}
