package io.registrar.log.internal.storage;

import io.registrar.disk.HeldException;
import io.registrar.disk.OwnerFile;
import io.registrar.log.internal.port.StoreInUseException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The lock on a directory: one holder in all processes. The operating system frees it when the
 * process dies.
 */
final class DirectoryLock implements AutoCloseable {
  static final String NAME = "lock";

  private final OwnerFile file;

  private DirectoryLock(OwnerFile file) {
    this.file = file;
  }

  /**
   * Takes a directory to write.
   *
   * @throws StoreInUseException if it is held
   */
  static DirectoryLock take(Path directory) throws IOException {
    try {
      String self = "process " + ProcessHandle.current().pid();
      return new DirectoryLock(OwnerFile.take(directory.resolve(NAME), self));
    } catch (HeldException e) {
      throw inUse(directory, e);
    }
  }

  /**
   * Keeps writers out while a directory is looked at; nothing is written.
   *
   * @throws StoreInUseException if a process has it open
   */
  static DirectoryLock look(Path directory) throws IOException {
    try {
      return new DirectoryLock(OwnerFile.look(directory.resolve(NAME)));
    } catch (HeldException e) {
      throw inUse(directory, e);
    }
  }

  private static StoreInUseException inUse(Path directory, HeldException e) {
    return new StoreInUseException(
        e.inThisProcess()
            ? directory + " is already open in this process"
            : directory + " is open in " + e.holder().orElse("another process"));
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
