package io.registrar.leveldb;

import io.registrar.internal.Causes;
import io.registrar.leveldb.internal.javaengine.JavaEngineLoader;
import io.registrar.spi.ClosedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Range;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;

/**
 * Guards LevelDB against concurrent use and close. The native library crashes the process if a
 * database or iterator is used during or after its close. So every call holds the read lock, and
 * closing holds the write lock and closes all iterators first.
 *
 * <p>Thread-safe, except that only one thread at a time may call {@link #write}.
 */
final class GuardedDatabase implements AutoCloseable {
  private static final WriteOptions SYNCED = new WriteOptions().sync(true);

  /** Keys are UTF-8, which has no byte of this value; the range of all keys has an exact size. */
  private static final Range ALL_KEYS = new Range(new byte[0], new byte[] {(byte) 0xff});

  /** How much a cursor reads at once, if no entry is larger. */
  private static final int AHEAD_BYTES = 64 << 10;

  private final Path directory;
  private final DB database;
  private final EngineCalls calls;
  private final ReadWriteLock closeLock = new ReentrantReadWriteLock();
  private final Set<Cursor> cursors = ConcurrentHashMap.newKeySet();
  private boolean closed;

  GuardedDatabase(Path directory, DB database) {
    this.directory = directory;
    this.database = database;
    this.calls = new EngineCalls(database);
  }

  /** By its package, because the engine's classes have a loader of their own. */
  boolean isJavaEngine() {
    return database.getClass().getPackageName().equals(JavaEngineLoader.class.getPackageName());
  }

  /** Collects the changes of one write. */
  interface Changes {
    void fill(WriteBatch batch);
  }

  /** Wraps a failure of either LevelDB build. */
  static final class EngineException extends Exception {
    private static final long serialVersionUID = 1L;

    EngineException(String message, Throwable cause) {
      super(message, cause);
    }

    /** Whether a file operation has failed, which says nothing about what the files hold. */
    boolean isIoError() {
      return Causes.find(this, IOException.class).isPresent()
          || String.valueOf(getMessage()).contains("IO error: "); // the native library's words
    }
  }

  /** Holds the lock for one call. */
  private record HeldLock(Lock lock) implements AutoCloseable {
    HeldLock {
      lock.lock();
    }

    @Override
    public void close() {
      lock.unlock();
    }
  }

  /**
   * Writes changes atomically, synced on return. Has no timeout.
   *
   * @throws EngineException if it may or may not have been written
   */
  void write(Changes changes) throws ClosedException, EngineException {
    try (HeldLock held = new HeldLock(closeLock.readLock())) {
      requireOpen();
      calls.run(
          () -> {
            try (WriteBatch batch = database.createWriteBatch()) {
              changes.fill(batch);
              database.write(batch, SYNCED);
            }
          });
    } catch (RuntimeException | InternalError e) {
      throw failed(e);
    }
  }

  /** Bytes in live tables. Excludes logs, and obsolete tables pinned by cursors. */
  long tableBytes() throws ClosedException, EngineException {
    try (HeldLock held = new HeldLock(closeLock.readLock())) {
      requireOpen();
      return calls.call(() -> database.getApproximateSizes(ALL_KEYS)[0]);
    } catch (RuntimeException e) {
      throw failed(e);
    }
  }

  /** Whether any cursor is open. */
  boolean hasCursors() {
    return !cursors.isEmpty();
  }

  /** All entries as they are now, in the order of their keys. */
  Cursor cursor() throws ClosedException, EngineException {
    try (HeldLock held = new HeldLock(closeLock.readLock())) {
      requireOpen();
      return calls.call(
          () -> {
            DBIterator entries =
                database.iterator(new ReadOptions().verifyChecksums(true).fillCache(false));
            Cursor cursor = new Cursor(entries);
            cursors.add(cursor);
            entries.seekToFirst();
            return cursor;
          });
    } catch (RuntimeException e) {
      throw failed(e);
    }
  }

  /** Waits for running calls, then closes every cursor and the database. Idempotent. */
  @Override
  public void close() {
    try (HeldLock held = new HeldLock(closeLock.writeLock())) {
      if (!closed) {
        closed = true;
        cursors.forEach(Cursor::end);
        try {
          calls.run(database::close);
        } finally {
          calls.close();
        }
      }
    }
  }

  private void requireOpen() throws ClosedException {
    if (closed) {
      throw new ClosedException("the storage in " + directory + " was closed");
    }
  }

  private static EngineException failed(Throwable e) {
    return new EngineException(Causes.describe(e), e);
  }

  /** A consistent view of the database, whatever is written meanwhile. One thread reads it. */
  final class Cursor implements AutoCloseable {
    private final DBIterator entries;
    private final Deque<Map.Entry<byte[], byte[]>> ahead = new ArrayDeque<>();
    private boolean ended;

    private Cursor(DBIterator entries) {
      this.entries = entries;
    }

    /** The next entry; empty at the end and from then on. The caller owns its arrays. */
    Optional<Map.Entry<byte[], byte[]>> next() throws ClosedException, EngineException {
      return use(ahead::poll);
    }

    boolean hasNext() throws ClosedException, EngineException {
      return use(ahead::peek).isPresent();
    }

    private Optional<Map.Entry<byte[], byte[]>> use(Supplier<Map.Entry<byte[], byte[]>> first)
        throws ClosedException, EngineException {
      try (HeldLock held = new HeldLock(closeLock.readLock())) {
        requireOpen();
        synchronized (this) {
          if (ended) {
            throw new ClosedException("the snapshot in " + directory + " was closed");
          }
          if (ahead.isEmpty()) {
            calls.run(this::readAhead);
          }
          return Optional.ofNullable(first.get());
        }
      } catch (RuntimeException e) {
        close(); // an iterator's position is undefined after a read error
        throw failed(e);
      }
    }

    /** Reads in bulk, because each call may cost a thread handoff. */
    private void readAhead() {
      int bytes = 0;
      while (bytes < AHEAD_BYTES && entries.hasNext()) {
        Map.Entry<byte[], byte[]> next = entries.next();
        ahead.add(next);
        bytes += next.getKey().length + next.getValue().length;
      }
    }

    synchronized boolean isClosed() {
      return ended;
    }

    /** Idempotent; any thread may call it, also after the database was closed. */
    @Override
    public void close() {
      try (HeldLock held = new HeldLock(closeLock.readLock())) {
        end();
      }
    }

    private synchronized void end() {
      if (!ended) {
        ended = true;
        cursors.remove(this);
        ahead.clear();
        calls.run(entries::close);
      }
    }
  }
}
