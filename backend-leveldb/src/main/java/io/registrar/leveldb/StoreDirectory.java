package io.registrar.leveldb;

import io.registrar.disk.DurableNames;
import io.registrar.internal.base.disk.OpenedDirectory;
import io.registrar.internal.base.disk.OwnerOnly;
import io.registrar.internal.base.disk.Presence;
import io.registrar.leveldb.internal.files.AcknowledgedMark;
import io.registrar.leveldb.internal.files.StoreFiles;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Set;

/**
 * The directory layout: a root identified by its {@code FORMAT} file, with one subdirectory per
 * registry that holds both LevelDB's files and ours.
 */
final class StoreDirectory {
  private static final Set<String> MADE_AT_OPENING =
      Set.of("CURRENT", "OWNER", AcknowledgedMark.FILE);

  private StoreDirectory() {}

  /**
   * Returns the directory of a registry, creating it if necessary.
   *
   * @throws IncompatibleException if the root belongs to something else, or to another format
   * @throws UnavailableException if it cannot be written
   */
  static Path prepare(RootDirectory root, RegistryName registry) throws StorageException {
    Path absolute = root.path();
    try {
      make(root, () -> DurableNames.make(absolute));
      root.claim();
      Path directory = absolute.resolve(directoryName(registry));
      make(root, () -> OwnerOnly.makeDirectory(directory));
      directory.getFileSystem().provider().checkAccess(directory, AccessMode.WRITE);
      return directory.toRealPath();
    } catch (IOException e) {
      throw new UnavailableException(
          "the registry's directory in "
              + absolute
              + " cannot be created or written ("
              + e
              + "); give this user write permission there, free disk space, or choose another "
              + root.option(),
          e);
    }
  }

  private static void make(RootDirectory root, StoreFiles.Change creation)
      throws IOException, IncompatibleException {
    try {
      creation.make();
    } catch (FileAlreadyExistsException e) {
      // The JDK also says this of a directory that it has failed to examine.
      Path file = root.path().resolve(String.valueOf(e.getFile()));
      if (StoreFiles.find(file).filter(BasicFileAttributes::isDirectory).isPresent()) {
        throw new IOException(file + " could not be examined", e);
      }
      throw new IncompatibleException(
          file
              + " is not a directory; check "
              + root.option()
              + ", and that the volume behind a link is mounted; otherwise move it aside",
          e);
    }
  }

  /** Holds a registry's directory by the path that was given, whose links could be changed. */
  static OpenedDirectory hold(RootDirectory root, Path directory) throws UnavailableException {
    Path below = root.path().resolve(String.valueOf(directory.getFileName()));
    try {
      boolean leadsThere = Presence.exists(below) && Files.isSameFile(below, directory);
      return new OpenedDirectory(leadsThere ? below : directory, MADE_AT_OPENING::contains);
    } catch (IOException e) {
      throw new UnavailableException(
          "the store in " + directory + " cannot be opened (" + e + "); check the disk", e);
    }
  }

  /**
   * The directory's name: capitals are written as {@code +} and the lowercase letter, so that no
   * two registries share a directory where the file system ignores case; the suffix preserves a
   * trailing dot.
   */
  static String directoryName(RegistryName registry) {
    StringBuilder name = new StringBuilder();
    for (char c : registry.text().toCharArray()) {
      if (c >= 'A' && c <= 'Z') {
        name.append('+').append(Character.toLowerCase(c));
      } else {
        name.append(c);
      }
    }
    return name.append(".db").toString();
  }
}
