package io.registrar.jdbc.internal.connection;

import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.spi.DamagedException;

/**
 * The highest epoch and version that this process has seen in a registry's head row. A head row
 * that is behind them means that the database was rolled back: restored, or replaced by a standby
 * that lacked the last commits.
 *
 * <p>May be used by any thread.
 */
public final class HighWaterMark {
  private final DatabaseAddress address;
  private long epoch;
  private long version;

  public HighWaterMark(DatabaseAddress address) {
    this.address = address;
  }

  /** The lower bound for any head read from now on. */
  public synchronized Mark mark() {
    return new Mark(epoch, version, address);
  }

  public synchronized void raise(HeadRow head) {
    epoch = Math.max(epoch, head.epoch());
    version = Math.max(version, head.version());
  }

  /**
   * A position seen before.
   *
   * @param epoch the latest epoch
   * @param version the latest version
   * @param address the database
   */
  public record Mark(long epoch, long version, DatabaseAddress address) {
    /**
     * @throws DamagedException if the head is behind this mark
     */
    public HeadRow require(HeadRow head) throws DamagedException {
      if (!head.isAtLeast(epoch, version)) {
        throw new DamagedException(
            "the registry at "
                + address
                + " was set back: it is at "
                + head
                + ", and this process has seen epoch "
                + epoch
                + ", version "
                + version
                + " there. First check that this address still leads to the primary, not to a copy."
                + " If it does, a standby without the last commits was promoted, or a backup"
                + " restored: restore the later state. If you cannot, restart the master; it then"
                + " reports what was lost, and how to accept that loss");
      }
      return head;
    }
  }
}
