package io.registrar.leveldb;

import io.registrar.disk.HeldException;
import io.registrar.disk.OwnerFile;
import io.registrar.spi.InUseException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The right of this process to touch the files of a store: a lock on the file {@code OWNER}, which
 * says who holds it. It is taken before anything is looked at; LevelDB's own {@code LOCK} is taken
 * later, and by LevelDB alone.
 */
final class StoreLock implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StoreLock.class);
  private static final String FILE = "OWNER";

  private final Path directory;
  private final OwnerFile owner;

  private StoreLock(Path directory, OwnerFile owner) {
    this.directory = directory;
    this.owner = owner;
  }

  /**
   * @param directory the real path of a store
   * @throws InUseException if this or another process has it; the message says which
   */
  static StoreLock take(Path directory) throws StorageException {
    Path file = directory.resolve(FILE);
    try {
      return new StoreLock(directory, OwnerFile.take(file, describeThisProcess()));
    } catch (HeldException e) {
      throw new InUseException(
          e.inThisProcess()
              ? directory + " is open in this process already; close that storage first"
              : directory
                  + " is in use by "
                  + e.holder().orElse("another process")
                  + "; stop that process, or choose another --leveldb_path",
          e);
    } catch (IOException e) {
      throw new UnavailableException(
          file
              + " cannot be locked or written ("
              + e
              + "); make room on the disk, or give this user the right to write there",
          e);
    }
  }

  private static String describeThisProcess() {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    return "process " + ProcessHandle.current().pid() + " on " + host() + ", since " + now + "\n";
  }

  private static String host() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "this host"; // It has no name; the process's number alone tells then.
    }
  }

  /** The store's real path. */
  Path directory() {
    return directory;
  }

  /** Gives the directory back. Idempotent: another lease may be on it by the second time. */
  @Override
  public void close() {
    try {
      owner.close();
    } catch (IOException e) {
      LOG.warn("{} did not close cleanly; its lock ends with this process", directory, e);
    }
  }
}
