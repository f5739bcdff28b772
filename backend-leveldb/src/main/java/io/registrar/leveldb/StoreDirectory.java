package io.registrar.leveldb;

import io.registrar.disk.DurableNames;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Where registries lie: a root directory that says by its {@code FORMAT} file what it is, and in it
 * one directory a registry, which holds LevelDB's files and ours side by side.
 */
final class StoreDirectory {
  private StoreDirectory() {}

  /**
   * Answers the directory of a registry, made if it was missing.
   *
   * @throws IncompatibleException if the root belongs to something else, or to another format
   * @throws UnavailableException if it cannot be written
   */
  static Path prepare(RootDirectory root, RegistryName registry) throws StorageException {
    Path absolute = root.path();
    try {
      DurableNames.make(absolute);
      root.claim();
      Path directory = absolute.resolve(directoryName(registry));
      DurableNames.make(directory);
      if (!Files.isWritable(directory)) {
        throw new IOException("no right to write");
      }
      return directory.toRealPath();
    } catch (FileAlreadyExistsException e) {
      throw new IncompatibleException(
          e.getFile() + " is not a directory; move it aside, or choose another --leveldb_path", e);
    } catch (IOException e) {
      throw new UnavailableException(
          "the registry's directory in "
              + absolute
              + " cannot be made or written ("
              + e
              + "); give this user the right to write there, make room on the disk, or choose"
              + " another --leveldb_path",
          e);
    }
  }

  /**
   * The directory's name: capitals are written as {@code +} and the small letter, so that no two
   * registries share a directory where the file system ignores case; the end keeps a last dot.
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
