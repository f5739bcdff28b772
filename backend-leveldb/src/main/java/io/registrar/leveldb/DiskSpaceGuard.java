package io.registrar.leveldb;

import io.registrar.leveldb.GuardedDatabase.EngineException;
import io.registrar.spi.ClosedException;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Rejects operations that could fill the disk. Native LevelDB writes through mapped files, so a
 * full disk crashes the process instead of failing the write.
 *
 * <p>LevelDB runs background compactions, one at a time, for a while after writes and after
 * opening. A compaction deletes the tables that it replaces, except those pinned by an open
 * snapshot: all that existed when the snapshot was opened. So in addition to the data, the disk may
 * have to hold
 *
 * <ol>
 *   <li>a second copy of all data, from compactions that finished while a snapshot was open;
 *   <li>the output of the running compaction, as large as its input: at most all data, and at most
 *       {@value #MAX_COMPACTION_BYTES} bytes.
 * </ol>
 *
 * <p>Writing and opening require that much free space. It suffices for consecutive snapshots until
 * the next write, so a disk that is too full to write to can still be read. A concurrent snapshot
 * may pin one more generation of tables, and requires the same space again.
 *
 * <p>One thread at a time writes; any thread reads.
 */
final class DiskSpaceGuard {
  /**
   * The largest compaction: writes wait while level 0 has 12 tables, two write buffers may join
   * them, each can be exceeded by one batch (20 MiB in all), and level 1 has less than 35 MiB when
   * they are merged with it. Compactions of other levels are smaller.
   */
  private static final long MAX_COMPACTION_BYTES = 320L << 20;

  /**
   * Covers preallocated file tails, the manifest, and the extra size of entries in a table compared
   * with a log.
   */
  private static final long OVERHEAD_BYTES = 4L << 20;

  /** The bytes written between measurements of the data size, which are not free. */
  private static final long MEASURE_INTERVAL_BYTES = 1L << 20;

  /**
   * How long, and for how many bytes, a free-space check stays valid: the reserve cannot fill up
   * that fast. Checking before each write costs 5% of a fast disk's sync.
   */
  private static final long FRESH_NANOS = 2_000_000;

  private static final long FRESH_BYTES = 64L << 10;

  private final StoreDisk disk;

  /**
   * Bytes of data in tables and logs, when a write last measured them. Only the thread that writes
   * uses this field and the three below.
   */
  private long measured;

  /** Bytes of the writes allowed since then. It starts full, so that the first write measures. */
  private long writtenSinceMeasured = MEASURE_INTERVAL_BYTES;

  /**
   * Bytes of the writes allowed since the last check. It starts full, so that the first write
   * checks.
   */
  private long writtenSinceCheck = FRESH_BYTES;

  /** When a write last passed the check of free space, by {@link System#nanoTime}. */
  private long checkedAtNanos;

  DiskSpaceGuard(Path directory) throws IOException {
    this.disk = new StoreDisk(directory);
  }

  /**
   * @param recovered bytes in the logs, which opening rewrites as tables
   * @param inUse bytes in tables that the manifest names; the others were left by a compaction
   *     interrupted by process exit, and are deleted before the next one begins
   * @throws UnavailableException if the store should not be opened now
   */
  void requireToOpen(long recovered, long inUse) throws IOException, UnavailableException {
    long leftovers = disk.bytesInTables() - inUse;
    long merging = compactionHeadroom(recovered + inUse) - leftovers;
    disk.require(disk.usable(), OVERHEAD_BYTES + Math.max(recovered, merging), "to open the store");
  }

  /**
   * @param size of the write in bytes
   * @throws UnavailableException if it should not be written now
   */
  void requireToWrite(long size, GuardedDatabase database)
      throws IOException, UnavailableException, ClosedException, EngineException {
    if (writtenSinceCheck + size >= FRESH_BYTES
        || System.nanoTime() - checkedAtNanos >= FRESH_NANOS) {
      if (writtenSinceMeasured >= MEASURE_INTERVAL_BYTES) {
        measured = measure(database);
        writtenSinceMeasured = 0;
      }
      checkFreeSpace(size, measured + writtenSinceMeasured + size, database);
      checkedAtNanos = System.nanoTime();
      writtenSinceCheck = 0;
    }
    writtenSinceMeasured += size;
    writtenSinceCheck += size;
  }

  private void checkFreeSpace(long size, long data, GuardedDatabase database)
      throws IOException, UnavailableException, ClosedException, EngineException {
    long usable = disk.usable();
    // Twice the overhead: enough space must remain to reopen the store after this write.
    long needed = 2 * OVERHEAD_BYTES + size + compactionHeadroom(data);
    if (usable < needed) {
      needed -= Math.min(data, reclaimableBytes(usable, database));
    }
    disk.require(usable, needed, "to write");
  }

  /**
   * Bytes in obsolete tables that were pinned by snapshots now closed. LevelDB deletes them only
   * after writing another table, so writes that waited for the deletion would wait forever.
   *
   * @param usable the free space just measured
   */
  private long reclaimableBytes(long usable, GuardedDatabase database)
      throws IOException, ClosedException, EngineException {
    long unused = disk.bytesInTables() - database.tableBytes();
    // Files that a concurrent compaction writes or deletes would count twice.
    boolean stable = disk.usable() == usable;
    return stable && !database.hasCursors() ? Math.max(0, unused) : 0;
  }

  /**
   * @throws UnavailableException if no snapshot should be opened now while another one is open
   */
  void requireForConcurrentSnapshot(GuardedDatabase database)
      throws IOException, UnavailableException, ClosedException, EngineException {
    disk.require(
        disk.usable(),
        OVERHEAD_BYTES + compactionHeadroom(measure(database)),
        "to read another concurrent snapshot");
  }

  /** The most space that compactions may need in addition to this much data. */
  private static long compactionHeadroom(long data) {
    return data + Math.min(data, MAX_COMPACTION_BYTES);
  }

  /** Bytes of data, in tables and in logs that become tables. */
  private long measure(GuardedDatabase database)
      throws IOException, ClosedException, EngineException {
    // Measure logs first: one that becomes a table meanwhile is then counted twice, and not missed.
    return disk.bytesInLogs() + database.tableBytes();
  }
}
