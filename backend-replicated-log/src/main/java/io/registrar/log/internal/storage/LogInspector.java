package io.registrar.log.internal.storage;

import io.registrar.internal.base.disk.Presence;
import io.registrar.log.internal.port.IncompatibleStoreException;
import io.registrar.log.internal.port.StoreInUseException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Read-only access to a possibly damaged store that no process has open. Locks out writers until
 * closed. Not thread-safe.
 */
public final class LogInspector implements AutoCloseable {
  private final Directory directory;
  private final DirectoryLock lock;

  private LogInspector(Directory directory, DirectoryLock lock) {
    this.directory = directory;
    this.lock = lock;
  }

  /**
   * Opens the store in a directory.
   *
   * @throws StoreInUseException if a process has it open; the message names it
   * @throws IncompatibleStoreException if there is no log there
   */
  public static LogInspector open(Path home) throws IOException {
    if (!Presence.isDirectory(LockedReplicaDirectory.currentPath(home))) {
      throw new IncompatibleStoreException(home + " holds no log of this program");
    }
    Directory current = LockedReplicaDirectory.currentIn(home);
    for (String name : current.names()) {
      if (SegmentName.hasLocalizedDigits(name) && SegmentName.in(current).isEmpty()) {
        throw new IncompatibleStoreException(
            current.path(name)
                + " is numbered in digits other than 0 to 9: start its master once to rename"
                + " it");
      }
    }
    return new LogInspector(current, DirectoryLock.takeShared(home));
  }

  /**
   * Scans the store and summarizes it.
   *
   * @throws IncompatibleStoreException if intact data has an unknown format
   */
  public LogStatus status() throws IOException {
    StatusCollector collector = new StatusCollector(directory);
    LogScan.of(directory, collector);
    return collector.status();
  }

  /**
   * Visits every readable record in write order.
   *
   * @param damaged receives each damaged region between the records
   * @throws IncompatibleStoreException if intact data has an unknown format
   */
  public void read(Consumer<LocatedRecord> records, Consumer<DamagedRegion> damaged)
      throws IOException {
    LogScan.of(
        directory,
        new LogScan.Visitor() {
          @Override
          public void segment(SegmentHeader header, long bytes) {
            // Only records are reported.
          }

          @Override
          public void found(LocatedRecord stored) {
            records.accept(stored);
          }

          @Override
          public void damaged(DamagedRegion region) {
            damaged.accept(region);
          }
        });
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
