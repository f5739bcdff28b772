package io.registrar.leveldb;

import io.registrar.leveldb.internal.engine.GuardedDatabase;
import io.registrar.leveldb.internal.engine.GuardedDatabase.EngineException;
import io.registrar.spi.ClosedException;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Rejects operations that could fill the disk. Native LevelDB writes through mapped files, so a
 * full disk crashes the process instead of failing the write.
 *
 * <p>LevelDB runs background compactions, one at a time, for a while after writes and after
 * opening. A compaction deletes the tables that it replaces, except those pinned by an open
 * snapshot. A snapshot pins all tables that existed when it was opened. So in addition to the data,
 * the disk may have to hold
 *
 * <ol>
 *   <li>a second copy of all data, from compactions that finished while a snapshot was open;
 *   <li>the output of the running compaction, as large as its input: at most all data, and at most
 *       {@value #MAX_COMPACTION_BYTES} bytes.
 * </ol>
 *
 * <p>Writing and opening require that much free space. Until the next write, that space suffices
 * for any number of snapshots that are opened one after another. So a store can still be read when
 * its disk is too full for writes. A concurrent snapshot may pin one more generation of tables, and
 * requires the same space again.
 *
 * <p>One thread at a time writes; any thread reads.
 */
final class DiskSpaceGuard {
  /**
   * An upper bound on the largest compaction, which merges level 0 into level 1. LevelDB stalls
   * writes once level 0 has 12 tables, and its two write buffers may add two more. Each of these 14
   * tables has at most 20 MiB: a full write buffer plus one batch. Level 1 has less than 35 MiB
   * when the merge begins. Compactions of other levels are smaller.
   */
  private static final long MAX_COMPACTION_BYTES = 320L << 20;

  /**
   * Covers preallocated file tails, the manifest, and the extra size of entries in a table compared
   * with a log.
   */
  private static final long OVERHEAD_BYTES = 4L << 20;

  /**
   * How many bytes are written before the size of the data is measured again. Measuring takes time,
   * so it is not done for every write.
   */
  private static final long MEASURE_INTERVAL_BYTES = 1L << 20;

  /**
   * How long a check of the free space stays valid; {@link #FRESH_BYTES} limits the bytes written
   * meanwhile. The space that the check required cannot be used up that fast. A check before every
   * write would add 5% to the time of a sync on a fast disk.
   */
  private static final long FRESH_NANOS = 2_000_000;

  private static final long FRESH_BYTES = 64L << 10;

  private final Path directory;
  private final StoreDisk disk;

  /**
   * Bytes of data in tables and logs, when a write last measured them. Only the thread that writes
   * uses this field and the three below.
   */
  private long measured;

  /**
   * Bytes of the writes allowed since {@link #measured} was set. The count starts at its limit, so
   * that the first write causes a measurement.
   */
  private long writtenSinceMeasured = MEASURE_INTERVAL_BYTES;

  /**
   * Bytes of the writes allowed since the last check. The count starts at its limit, so that the
   * first write causes a check.
   */
  private long writtenSinceCheck = FRESH_BYTES;

  /** When a write last passed the check of free space, by {@link System#nanoTime}. */
  private long checkedAtNanos;

  DiskSpaceGuard(Path directory) throws IOException {
    this.directory = directory;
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
   * @throws UnavailableException if the disk has too little free space for this write
   */
  void requireToWrite(long size, GuardedDatabase database)
      throws IOException, UnavailableException, ClosedException, EngineException {
    if (writtenSinceCheck + size >= FRESH_BYTES
        || System.nanoTime() - checkedAtNanos >= FRESH_NANOS) {
      if (writtenSinceMeasured >= MEASURE_INTERVAL_BYTES) {
        measured = measure(database);
        writtenSinceMeasured = 0;
      }
      try {
        checkFreeSpace(size, measured + writtenSinceMeasured + size, database);
      } catch (UnavailableException e) {
        writtenSinceMeasured = MEASURE_INTERVAL_BYTES; // a compaction may shrink the data
        throw e;
      }
      checkedAtNanos = System.nanoTime();
      writtenSinceCheck = 0;
    }
    writtenSinceMeasured += size;
    writtenSinceCheck += size;
  }

  /** Why a write of no bytes would be refused. Any thread may ask. */
  Optional<String> whyFull(GuardedDatabase database)
      throws IOException, ClosedException, EngineException {
    try {
      checkFreeSpace(0, measure(database), database);
      return Optional.empty();
    } catch (UnavailableException e) {
      return Optional.of(
          "the disk of " + directory + " is too full; see 'A full disk' in the runbook");
    }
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
    // A file that a concurrent compaction writes or deletes could count both as free and as
    // reclaimable space. So trust the figure only if the free space has not changed meanwhile.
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
    // Measure logs first, so that a log that becomes a table meanwhile is counted twice, not
    // missed.
    return disk.bytesInLogs() + database.tableBytes();
  }
}
