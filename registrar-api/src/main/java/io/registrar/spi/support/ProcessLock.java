package io.registrar.spi.support;

import io.registrar.internal.base.disk.HeldException;
import io.registrar.internal.base.disk.LockWatch;
import io.registrar.internal.base.disk.OwnerFile;
import io.registrar.spi.InUseException;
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
 * [For backend authors] Keeps a second process, or a second opening in this one, out of a store,
 * and names the holder (rule 6.3). It is an {@link OwnerFile} that fails with the contract's
 * exceptions; the operating system releases it when the process dies.
 */
public final class ProcessLock implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessLock.class);

  private final Path store;
  private final OwnerFile owner;

  private ProcessLock(Path store, OwnerFile owner) {
    this.store = store;
    this.owner = owner;
  }

  /**
   * Takes the lock without waiting.
   *
   * @param store the file or directory that the lock protects
   * @param lockFile in an existing directory; created or overwritten, and opened by no other code
   * @param flag the flag that chooses the store's location, for the message
   * @throws InUseException if this or another process holds it
   * @throws UnavailableException if the file cannot be locked or written
   */
  public static ProcessLock take(Path store, Path lockFile, String flag)
      throws InUseException, UnavailableException {
    try {
      return new ProcessLock(store, OwnerFile.take(lockFile, describeThisProcess()));
    } catch (HeldException e) {
      throw new InUseException(
          e.inThisProcess()
              ? store + " is open in this process already; close that storage first"
              : store
                  + " is in use by "
                  + e.holder().orElse("another process")
                  + "; for a separate registry, choose another "
                  + flag
                  + "; otherwise stop that process",
          e);
    } catch (IOException e) {
      throw new UnavailableException(
          lockFile
              + " cannot be locked or written ("
              + e
              + "); make room on the disk, or give this user the right to write there",
          e);
    }
  }

  private static String describeThisProcess() {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    long pid = ProcessHandle.current().pid();
    return LockWatch.signed("process " + pid + " on " + host() + ", since " + now);
  }

  private static String host() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "this host"; // The process id still identifies the holder.
    }
  }

  /** The file or directory that the lock protects. */
  public Path store() {
    return store;
  }

  /** Releases the lock and leaves its file in place. Idempotent. */
  @Override
  public void close() {
    try {
      owner.close();
    } catch (IOException e) {
      LOG.warn("{} did not close cleanly; its lock ends with this process", store, e);
    }
  }
}
