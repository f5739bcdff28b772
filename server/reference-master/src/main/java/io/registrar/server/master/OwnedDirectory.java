package io.registrar.server.master;

import io.registrar.Witness;
import io.registrar.disk.DurableNames;
import io.registrar.internal.base.disk.Directories;
import io.registrar.internal.base.disk.HeldException;
import io.registrar.internal.base.disk.OpenedDirectory;
import io.registrar.internal.base.disk.OwnerFile;
import io.registrar.server.master.flag.WorkDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The locked work directory. It is created if missing, and refused if it is not writable or belongs
 * to another program. The lock file also marks it as a master's directory.
 */
final class OwnedDirectory implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OwnedDirectory.class);

  /** Marks a master's directory. The running master locks it and writes its process id there. */
  static final String LOCK_FILE = "master.lock";

  // Entries in the root of a new file system.
  private static final Set<String> IGNORED_ENTRIES = Set.of("lost+found");

  private final WorkDirectory directory;
  private final OwnerFile lock;
  private final OpenedDirectory opened;

  private OwnedDirectory(WorkDirectory directory, OwnerFile lock) throws IOException {
    this.opened = new OpenedDirectory(directory.path(), LOCK_FILE::equals);
    this.directory = directory;
    this.lock = lock;
  }

  /**
   * Locks a directory.
   *
   * @throws CannotStartException if it cannot be created or written, belongs to another program, or
   *     is locked by another process
   */
  static OwnedDirectory take(WorkDirectory directory) throws CannotStartException {
    Path path = directory.path();
    try {
      if (Files.exists(path)
          && !Files.readAttributes(path, BasicFileAttributes.class).isDirectory()) {
        throw new CannotStartException(
            "--work_dir="
                + path
                + " is a file; give a directory, or a path where one can be created",
            null);
      }
      if ((path + "/").contains("/~/")) {
        LOG.warn("{} is inside a directory literally named ~; refer to it by this full path", path);
      }
      DurableNames.make(path);
      refuseForeign(path);
      return new OwnedDirectory(directory, lock(path));
    } catch (IOException e) {
      throw new CannotStartException(
          "--work_dir="
              + path
              + " cannot be created or written ("
              + reason(e)
              + "); correct that, or give another",
          e);
    }
  }

  /** The directory. */
  Path path() {
    return directory.path();
  }

  /** Unlocks the directory, and removes it if it is temporary. */
  @Override
  public void close() {
    try {
      lock.close();
      try (opened) {
        if (directory instanceof WorkDirectory.Temporary temporary && opened.another().isEmpty()) {
          Directories.delete(temporary.path());
        }
      }
    } catch (IOException e) {
      throw new IllegalStateException("cannot release " + path(), e);
    }
  }

  private static void refuseForeign(Path path) throws IOException, CannotStartException {
    if (Files.exists(path.resolve(LOCK_FILE))) {
      return;
    }
    try (Stream<Path> files = Files.list(path)) {
      List<String> names = files.map(file -> String.valueOf(file.getFileName())).toList();
      if (names.contains(LOCK_FILE) || names.contains(Witness.FILE_NAME)) {
        return; // by the listing, because a failed test of existence looks like an absence
      }
      Optional<String> foreign =
          names.stream().filter(name -> !IGNORED_ENTRIES.contains(name)).findFirst();
      if (foreign.isPresent()) {
        throw new CannotStartException(
            "--work_dir="
                + path
                + " holds files that do not belong to a master, such as "
                + foreign.get()
                + "; give a new or empty directory, or repeat an interrupted restore or move",
            null);
      }
    }
  }

  private static OwnerFile lock(Path path) throws IOException, CannotStartException {
    long self = ProcessHandle.current().pid();
    try {
      return OwnerFile.take(path.resolve(LOCK_FILE), self + "\n");
    } catch (HeldException e) {
      String holder = e.inThisProcess() ? String.valueOf(self) : e.holder().orElse("unknown");
      throw new CannotStartException(
          "--work_dir="
              + path
              + " is in use by another master, process "
              + holder
              + "; for a second master, give another directory;"
              + " to replace that one, stop it first",
          e);
    }
  }

  private static String reason(IOException e) {
    return e.getClass().getSimpleName() + (e.getMessage() == null ? "" : ": " + e.getMessage());
  }
}
