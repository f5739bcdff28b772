package io.registrar.leveldb.internal.engine;

import io.registrar.internal.base.message.Causes;
import io.registrar.leveldb.internal.javaengine.JavaEngineLoader;
import io.registrar.spi.ClosedException;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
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
public final class GuardedDatabase implements AutoCloseable {
  private static final WriteOptions SYNCED = new WriteOptions().sync(true);

  /** Keys are UTF-8, which has no byte of this value; the range of all keys has an exact size. */
  private static final Range ALL_KEYS = new Range(new byte[0], new byte[] {(byte) 0xff});

  private final Path directory;
  private final DB database;
  private final ReadWriteLock closeLock = new ReentrantReadWriteLock();
  private final Set<Cursor> cursors = ConcurrentHashMap.newKeySet();
  private boolean closed;

  public GuardedDatabase(Path directory, DB database) {
    this.directory = directory;
    this.database = database;
  }

  /** By its package, because the engine's classes have a loader of their own. */
  public boolean isJavaEngine() {
    return database.getClass().getPackageName().equals(JavaEngineLoader.class.getPackageName());
  }

  /** Collects the changes of one write. */
  public interface Changes {
    void fill(WriteBatch batch);
  }

  /** Wraps a failure of either LevelDB build. */
  public static final class EngineException extends Exception {
    private static final long serialVersionUID = 1L;

    public EngineException(String message, Throwable cause) {
      super(message, cause);
    }

    /** Whether a file operation or the heap has failed, which says nothing about the files. */
    public boolean isIoError() {
      return Causes.find(this, IOException.class).isPresent()
          || Causes.find(this, OutOfMemoryError.class).isPresent()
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
  public void write(Changes changes) throws ClosedException, EngineException {
    try (HeldLock held = new HeldLock(closeLock.readLock())) {
      requireOpen();
      try (WriteBatch batch = database.createWriteBatch()) {
        changes.fill(batch);
        database.write(batch, SYNCED);
      }
    } catch (IOException | RuntimeException | InternalError e) {
      throw failed(e);
    }
  }

  /** Bytes in live tables. Excludes logs, and obsolete tables pinned by cursors. */
  public long tableBytes() throws ClosedException, EngineException {
    try (HeldLock held = new HeldLock(closeLock.readLock())) {
      requireOpen();
      return database.getApproximateSizes(ALL_KEYS)[0];
    } catch (RuntimeException e) {
      throw failed(e);
    }
  }

  /** A table in which the Java engine has found changed bytes. Empty after a close. */
  public Optional<Path> damagedTable() {
    try (HeldLock held = new HeldLock(closeLock.readLock())) {
      return closed || !isJavaEngine()
          ? Optional.empty()
          : Optional.ofNullable(database.getProperty(JavaEngineLoader.DAMAGED_TABLE))
              .map(directory::resolve);
    }
  }

  /** Whether any cursor is open. */
  public boolean hasCursors() {
    return !cursors.isEmpty();
  }

  /** All entries as they are now, in the order of their keys. */
  public Cursor cursor() throws ClosedException, EngineException {
    try (HeldLock held = new HeldLock(closeLock.readLock())) {
      requireOpen();
      DBIterator entries =
          database.iterator(new ReadOptions().verifyChecksums(true).fillCache(false));
      Cursor cursor = new Cursor(entries);
      cursors.add(cursor);
      entries.seekToFirst();
      return cursor;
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
        closeUnchecked(database);
      }
    }
  }

  private static void closeUnchecked(Closeable part) {
    try {
      part.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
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
  public final class Cursor implements AutoCloseable {
    private final DBIterator entries;
    private boolean ended;

    private Cursor(DBIterator entries) {
      this.entries = entries;
    }

    /** The next entry; empty at the end and from then on. The caller owns its arrays. */
    public Optional<Map.Entry<byte[], byte[]>> next() throws ClosedException, EngineException {
      return use(() -> entries.hasNext() ? Optional.of(entries.next()) : Optional.empty());
    }

    public boolean hasNext() throws ClosedException, EngineException {
      return use(entries::hasNext);
    }

    private <T> T use(Supplier<T> read) throws ClosedException, EngineException {
      try (HeldLock held = new HeldLock(closeLock.readLock())) {
        requireOpen();
        synchronized (this) {
          if (ended) {
            throw new ClosedException("the snapshot in " + directory + " was closed");
          }
          return read.get();
        }
      } catch (RuntimeException e) {
        close(); // an iterator's position is undefined after a read error
        throw failed(e);
      }
    }

    public synchronized boolean isClosed() {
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
        closeUnchecked(entries);
      }
    }
  }
}
