package io.registrar.spi;

import java.time.Duration;
import java.util.Optional;

/**
 * [For backend authors] An optional way around the copies of rule 1.4, for a storage that holds all
 * records on the heap. Through these interfaces the storage and its caller may both keep an array,
 * and <b>neither ever changes it</b>. Each record is then in memory once.
 *
 * <p>The static methods work with every storage. The ordinary methods always follow rule 1.4.
 */
public final class SharedArrays {
  private SharedArrays() {}

  /** A session that can keep the arrays of a batch. */
  public interface SharingSession extends StorageSession {
    /** As {@link #commit}; the storage may keep the arrays, whatever the outcome. */
    long commitShared(Batch batch, Duration timeout) throws StorageException;

    @Override
    default long commit(Batch batch, Duration timeout) throws StorageException {
      return commitShared(copy(batch), timeout);
    }
  }

  /** A snapshot that can return the storage's own arrays. */
  public interface SharingSnapshot extends Snapshot {
    /** As {@link #next}, without a copy of the value. */
    Optional<StoredRecord> nextShared() throws StorageException;

    @Override
    default Optional<StoredRecord> next() throws StorageException {
      return nextShared().map(SharedArrays::copy);
    }
  }

  /** A change feed that can return the storage's own arrays. */
  public interface SharingFeed extends ChangeFeed {
    /** As {@link #next}, without copies of the values. */
    ChangeEvent nextShared(Duration timeout) throws StorageException;

    @Override
    default ChangeEvent next(Duration timeout) throws StorageException {
      ChangeEvent event = nextShared(timeout);
      return event instanceof ChangeEvent.Committed it
          ? new ChangeEvent.Committed(it.version(), it.epoch(), copy(it.batch()))
          : event;
    }
  }

  /** Commits arrays that the caller keeps and never changes. An ordinary session gets copies. */
  public static long commit(StorageSession session, Batch batch, Duration timeout)
      throws StorageException {
    return session instanceof SharingSession sharing
        ? sharing.commitShared(batch, timeout)
        : session.commit(copy(batch), timeout);
  }

  /** The next record, whose array the caller must not change. */
  public static Optional<StoredRecord> next(Snapshot snapshot) throws StorageException {
    return snapshot instanceof SharingSnapshot sharing ? sharing.nextShared() : snapshot.next();
  }

  /** The next event, whose arrays the caller must not change. */
  public static ChangeEvent next(ChangeFeed feed, Duration timeout) throws StorageException {
    return feed instanceof SharingFeed sharing ? sharing.nextShared(timeout) : feed.next(timeout);
  }

  private static Batch copy(Batch batch) {
    return new Batch(batch, batch.puts().stream().map(SharedArrays::copy).toList());
  }

  private static StoredRecord copy(StoredRecord stored) {
    return new StoredRecord(stored.key(), stored.value().clone());
  }
}
