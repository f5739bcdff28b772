package io.registrar.log.internal.storage;

import io.registrar.internal.base.disk.HeldException;
import io.registrar.internal.base.disk.LockWatch;
import io.registrar.internal.base.disk.OwnerFile;
import io.registrar.log.internal.port.StoreInUseException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * An exclusive lock on a directory, across all processes. The operating system releases it when the
 * process dies.
 */
final class DirectoryLock implements AutoCloseable {
  static final String NAME = "lock";

  private final OwnerFile file;

  private DirectoryLock(OwnerFile file) {
    this.file = file;
  }

  /**
   * Locks a directory for writing.
   *
   * @throws StoreInUseException if it is already locked
   */
  static DirectoryLock take(Path directory) throws IOException {
    try {
      String self = LockWatch.signed("process " + ProcessHandle.current().pid());
      return new DirectoryLock(OwnerFile.take(directory.resolve(NAME), self));
    } catch (HeldException e) {
      throw inUse(directory, e);
    }
  }

  /**
   * Locks out writers during an inspection, without writing anything.
   *
   * @throws StoreInUseException if a process has it open
   */
  static DirectoryLock takeShared(Path directory) throws IOException {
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
