package io.registrar.leveldb;

import io.registrar.disk.DurableNames;
import io.registrar.internal.base.disk.Denials;
import io.registrar.internal.base.disk.FileErrors;
import io.registrar.internal.base.disk.Presence;
import io.registrar.internal.base.disk.SyncedFiles;
import io.registrar.leveldb.internal.files.StoreFiles;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * A directory of registries. Its {@code FORMAT} file holds the format number; a release that does
 * not know the format changes nothing there. A later format may contain entries of all earlier
 * ones, so the number is written first, and a crash after that loses nothing.
 *
 * @param path of the directory, absolute
 * @param levels the feature level that each format requires, starting with format 1
 * @param option the option that chooses the path, as the caller spells it
 */
record RootDirectory(Path path, List<Integer> levels, String option) {
  /** The levels of the formats that this program reads and writes. */
  static final List<Integer> KNOWN = List.of(1);

  private static final String FILE = "FORMAT";
  private static final String LOCK_FILE = "FORMAT.lock";
  private static final String TEXT = "Registrar registries in LevelDB, format ";

  /**
   * Initializes an empty root with format 1, or checks that an existing root's format is known.
   *
   * @throws IncompatibleException if the root belongs to something else, or to another format
   */
  void claim() throws IOException, IncompatibleException {
    for (Path child : StoreFiles.list(path)) {
      String name = child.getFileName().toString();
      // Asked each time, because another registry may be claiming the root too.
      if (Presence.exists(path.resolve(FILE))) {
        read();
        return;
      } else if (!name.startsWith(FILE) && !name.equals("lost+found")) {
        throw new IncompatibleException(
            path
                + " holds files that are not a registry's ("
                + name
                + "), and no file "
                + FILE
                + "; choose an empty or a new directory with "
                + option);
      }
    }
    write(1);
  }

  /**
   * Upgrades the root to the newest format that a registry's feature level allows, for all
   * registries in it.
   *
   * @throws UnavailableException if another process is upgrading it
   */
  void upgrade(int level) throws IOException, IncompatibleException, UnavailableException {
    int wanted = (int) levels.stream().filter(it -> it <= level).count();
    if (wanted <= 1) {
      return; // every root has at least format 1
    }
    synchronized (RootDirectory.class) { // file locks are per process, not per thread
      try (FileChannel file =
              FileChannel.open(
                  path.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
          FileLock lock = file.tryLock()) {
        if (lock == null) {
          throw new UnavailableException(
              "another process is upgrading "
                  + path
                  + " to a newer format; finish the upgrade again");
        }
        if (read() < wanted) {
          write(wanted);
        }
      }
    }
  }

  private void write(int number) throws IOException {
    Path written = Files.createTempFile(path, FILE, ".new");
    try {
      Files.writeString(written, TEXT + number + "\n");
      SyncedFiles.sync(written);
      Denials.RETRY.move(written, path.resolve(FILE));
    } catch (IOException e) {
      try {
        Denials.RETRY.deleteIfExists(written); // or each attempt on a full disk would leave one
      } catch (IOException left) {
        e.addSuppressed(left);
      }
      throw FileErrors.named(written, e);
    }
    StoreFiles.change(path, () -> DurableNames.sync(path));
  }

  private int read() throws IOException, IncompatibleException {
    Path file = path.resolve(FILE);
    String text = new String(StoreFiles.read(file), StandardCharsets.UTF_8);
    for (int number = 1; number <= levels.size(); number++) {
      if (text.equals(TEXT + number + "\n")) {
        return number;
      }
    }
    throw new IncompatibleException(
        file
            + " says '"
            + text.strip()
            + "', and this program knows '"
            + TEXT
            + levels.size()
            + "' at most; use the release that wrote it, or choose another "
            + option);
  }
}
