package io.registrar.leveldb;

import io.registrar.leveldb.GuardedDatabase.EngineException;
import io.registrar.spi.ClosedException;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Refuses what the disk may have no room for. The native LevelDB writes through mapped files: on a
 * full disk it does not fail, the process dies.
 *
 * <p>LevelDB merges tables on its own, one merge after the other, for some time after writes and
 * after an opening. A merge deletes the tables that it has replaced, but for those that an open
 * snapshot reads: all that there were when it was opened. So beside the data, there may come to be
 *
 * <ol>
 *   <li>all data again, in tables of merges that have ended while a snapshot was read;
 *   <li>what the merge under way has written: as much as it reads, which is all data or {@value
 *       #MERGE_BYTES} bytes at most.
 * </ol>
 *
 * <p>A write and an opening need that room. It lasts for one snapshot after the other until the
 * next write, so a disk that is too full to write to can still be read. A snapshot beside another
 * may keep one more generation of tables, and needs that room anew.
 *
 * <p>One thread at a time writes; any thread reads.
 */
final class DiskSpaceGuard {
  /**
   * The largest merge: writes wait while level 0 has 12 tables, two write buffers may join them,
   * each can be exceeded by one batch (20 MiB in all), and level 1 has less than 35 MiB when they
   * are merged with it. Merges of other levels are smaller.
   */
  private static final long MERGE_BYTES = 320L << 20;

  /**
   * Ends of files that are mapped ahead, the manifest, and what entries take in a table beyond what
   * they take in a log.
   */
  private static final long OVERHEAD_BYTES = 4L << 20;

  /** After how many written bytes the data is measured again, which costs a little. */
  private static final long MEASURED_BYTES = 1L << 20;

  /**
   * How long, and for how many bytes, a look at the disk holds: the room is not filled in that
   * time. Asking before each write costs a twentieth of a fast disk's sync.
   */
  private static final long FRESH_NANOS = 2_000_000;

  private static final long FRESH_BYTES = 64L << 10;

  private final StoreDisk disk;
  private long measured;
  private long writtenSinceMeasured = MEASURED_BYTES;
  private long writtenSinceLook = FRESH_BYTES;
  private long lookedAtNanos;

  DiskSpaceGuard(Path directory) throws IOException {
    this.disk = new StoreDisk(directory);
  }

  /**
   * @param recovered bytes in the logs, which opening writes anew as tables
   * @param inUse bytes in tables that the manifest names; the others are what a merge left that was
   *     cut off by the end of the process, and go before the next one begins
   * @throws UnavailableException if the store should not be opened now
   */
  void requireToOpen(long recovered, long inUse) throws IOException, UnavailableException {
    long leftovers = disk.bytesInTables() - inUse;
    long merging = roomToMerge(recovered + inUse) - leftovers;
    disk.require(disk.usable(), OVERHEAD_BYTES + Math.max(recovered, merging), "to open the store");
  }

  /**
   * @param size of the write in bytes
   * @throws UnavailableException if it should not be written now
   */
  void requireToWrite(long size, GuardedDatabase database)
      throws IOException, UnavailableException, ClosedException, EngineException {
    if (writtenSinceLook + size >= FRESH_BYTES
        || System.nanoTime() - lookedAtNanos >= FRESH_NANOS) {
      if (writtenSinceMeasured >= MEASURED_BYTES) {
        measured = measure(database);
        writtenSinceMeasured = 0;
      }
      look(size, measured + writtenSinceMeasured + size, database);
      lookedAtNanos = System.nanoTime();
      writtenSinceLook = 0;
    }
    writtenSinceMeasured += size;
    writtenSinceLook += size;
  }

  private void look(long size, long data, GuardedDatabase database)
      throws IOException, UnavailableException, ClosedException, EngineException {
    long usable = disk.usable();
    // The overhead twice: an opening after this write must not need more room than is left.
    long needed = 2 * OVERHEAD_BYTES + size + roomToMerge(data);
    if (usable < needed) {
      needed -= Math.min(data, unread(usable, database));
    }
    disk.require(usable, needed, "to write");
  }

  /**
   * Bytes in tables that closed snapshots have kept. LevelDB deletes them once it has written
   * another table, and not before: writes that waited for that would wait for ever.
   *
   * @param usable what was left of the disk just now
   */
  private long unread(long usable, GuardedDatabase database)
      throws IOException, ClosedException, EngineException {
    long unused = disk.bytesInTables() - database.tableBytes();
    // What a merge writes or deletes meanwhile would count twice.
    boolean still = disk.usable() == usable;
    return still && !database.hasCursors() ? Math.max(0, unused) : 0;
  }

  /**
   * @throws UnavailableException if no snapshot should be opened now while another one is open
   */
  void requireToReadBesideAnother(GuardedDatabase database)
      throws IOException, UnavailableException, ClosedException, EngineException {
    disk.require(
        disk.usable(),
        OVERHEAD_BYTES + roomToMerge(measure(database)),
        "to read one more snapshot beside those open");
  }

  /** What merges may take beside this much data, at most. */
  private static long roomToMerge(long data) {
    return data + Math.min(data, MERGE_BYTES);
  }

  /** Bytes of data, in tables and in logs that become tables. */
  private long measure(GuardedDatabase database)
      throws IOException, ClosedException, EngineException {
    // In this order: a log that becomes a table meanwhile counts twice, and is not left out.
    return disk.bytesInLogs() + database.tableBytes();
  }
}
