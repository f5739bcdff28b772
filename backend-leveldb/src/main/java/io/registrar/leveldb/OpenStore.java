package io.registrar.leveldb;

import io.registrar.leveldb.GuardedDatabase.Changes;
import io.registrar.leveldb.GuardedDatabase.EngineException;
import io.registrar.spi.Batch;
import io.registrar.spi.DamagedException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.ProcessLock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All that is open of a store. Writes one synced batch at a time, each with the head, and refuses
 * everything after the first that failed: LevelDB may have put that one on the disk or not, and
 * would go on as if nothing had been. One thread at a time writes; any thread reads.
 */
final class OpenStore {
  private static final Logger LOG = LoggerFactory.getLogger(OpenStore.class);

  private final Path directory;
  private final ProcessLock lease;
  private final GuardedDatabase database;
  private final AcknowledgedMark mark;
  private final DiskSpaceGuard room;

  /** Held while a snapshot is opened, so that each knows of those before it. */
  private final Object opening = new Object();

  private volatile @Nullable Supplier<StorageException> refusal;

  OpenStore(
      ProcessLock lease, GuardedDatabase database, AcknowledgedMark mark, DiskSpaceGuard room) {
    this.directory = lease.store();
    this.lease = lease;
    this.database = database;
    this.mark = mark;
    this.room = room;
  }

  /**
   * Writes a head alone.
   *
   * @return the head as it was written
   * @throws UnavailableException if nothing was written
   * @throws EngineException if it may have been written; the store is broken from now on
   */
  HeadEntry write(HeadEntry next) throws StorageException, EngineException {
    return write(next.after(1), 0, changes -> {});
  }

  /** Writes a batch and its head; otherwise as {@link #write(HeadEntry)}. */
  HeadEntry write(HeadEntry next, Batch batch) throws StorageException, EngineException {
    return write(
        next.after(batch.keys() + 1),
        batch.countedBytes(),
        changes -> {
          for (StoredRecord put : batch.puts()) {
            byte[] key = EntryEncoding.key(put.key());
            changes.put(key, EntryEncoding.seal(key, put.value()));
          }
          for (RecordKey delete : batch.deletes()) {
            changes.delete(EntryEncoding.key(delete));
          }
        });
  }

  private HeadEntry write(HeadEntry next, long bytes, Changes records)
      throws StorageException, EngineException {
    requireSound();
    byte[] head = EntryEncoding.seal(EntryEncoding.HEAD_KEY, next.encode());
    requireRoom(() -> room.requireToWrite(head.length + bytes, database));
    try {
      database.write(
          changes -> {
            changes.put(EntryEncoding.HEAD_KEY, head);
            records.fill(changes);
          });
      mark.moveTo(next.sequence());
    } catch (EngineException e) {
      throw breakBy(e);
    } catch (InternalError e) {
      throw breakBy(new EngineException("the mark of what was acknowledged: " + e, e));
    }
    return next;
  }

  /**
   * The state as it is now.
   *
   * @throws UnavailableException if another one is open, and the disk has no room for what both may
   *     keep from being deleted
   */
  LevelDbSnapshot snapshot() throws StorageException {
    requireSound();
    synchronized (opening) {
      if (database.hasCursors()) {
        requireRoom(() -> room.requireToReadBesideAnother(database));
      }
      return LevelDbSnapshot.open(this, database);
    }
  }

  Path directory() {
    return directory;
  }

  /** Refuses everything from now on: what is stored cannot be trusted. */
  DamagedException damaged(String what, Exception cause) {
    String why =
        what + "; nothing more is read or written: restore " + directory + " from a backup";
    refuse(() -> new DamagedException(why, cause));
    return new DamagedException(why, cause);
  }

  /**
   * @throws UnavailableException if a write has failed
   * @throws DamagedException if damage was found
   */
  void requireSound() throws StorageException {
    Supplier<StorageException> why = refusal;
    if (why != null) {
      throw why.get();
    }
  }

  private synchronized void refuse(Supplier<StorageException> why) {
    if (refusal == null) {
      refusal = why;
    }
  }

  private interface RoomCheck {
    void run() throws IOException, StorageException, EngineException;
  }

  private void requireRoom(RoomCheck check) throws StorageException {
    try {
      check.run();
    } catch (IOException | EngineException e) {
      throw new UnavailableException(
          "the room on the disk of " + directory + " cannot be found out (" + e + ")", e);
    }
  }

  private EngineException breakBy(EngineException e) {
    String why =
        "a write in "
            + directory
            + " failed ("
            + e.getMessage()
            + "): it may be on the disk or not. Nothing more is read or written until the registry"
            + " is closed and opened again; look at the disk first";
    refuse(() -> new UnavailableException(why, e));
    LOG.error("LevelDB: {}", why, e.getCause());
    return new EngineException(why, e);
  }

  /** Waits for calls under way, then closes everything. Idempotent. */
  void close() {
    try {
      database.close();
      mark.close();
    } catch (RuntimeException | InternalError e) {
      // What was acknowledged is on the disk already, so that is for the operator to know, no more.
      LOG.warn("LevelDB: the store in {} did not close cleanly", directory, e);
    } finally {
      lease.close();
    }
  }
}
