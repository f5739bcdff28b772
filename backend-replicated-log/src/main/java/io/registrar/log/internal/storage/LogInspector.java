package io.registrar.log.internal.storage;

import io.registrar.log.internal.port.IncompatibleStoreException;
import io.registrar.log.internal.port.StoreInUseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Looks at a store that no process has open, damaged or not, and writes nothing. Writers are kept
 * out while it is open. Driven by one thread.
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
    if (!Files.isDirectory(LockedReplicaDirectory.currentPath(home))) {
      throw new IncompatibleStoreException(home + " holds no log of this program");
    }
    Directory current = LockedReplicaDirectory.currentIn(home);
    for (String name : current.names()) {
      if (SegmentName.isInOtherDigits(name) && SegmentName.in(current).isEmpty()) {
        throw new IncompatibleStoreException(
            current.path(name)
                + " is numbered in other digits than 0 to 9: start its master once, which names it"
                + " anew");
      }
    }
    return new LogInspector(current, DirectoryLock.look(home));
  }

  /**
   * Reads everything, and sums it up.
   *
   * @throws IncompatibleStoreException if something is whole, but not known to this program
   */
  public LogStatus status() throws IOException {
    StatusCollector fold = new StatusCollector(directory);
    LogScan.of(directory, fold);
    return fold.status();
  }

  /**
   * Shows every record that can be read, in the order written.
   *
   * @param damaged is told of every place in between where something is lost
   * @throws IncompatibleStoreException if something is whole, but not known to this program
   */
  public void read(Consumer<LocatedRecord> records, Consumer<DamagedRegion> damaged)
      throws IOException {
    LogScan.of(
        directory,
        new LogScan.Visitor() {
          @Override
          public void segment(SegmentHeader header, long bytes) {
            // What counts here is the records.
          }

          @Override
          public void found(LocatedRecord stored) {
            records.accept(stored);
          }

          @Override
          public void damaged(DamagedRegion place) {
            damaged.accept(place);
          }
        });
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
