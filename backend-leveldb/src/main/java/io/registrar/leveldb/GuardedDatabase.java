package io.registrar.leveldb;

import io.registrar.spi.ClosedException;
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
 * LevelDB behind a lock that keeps calls and close apart. The native library ends the process when
 * a database or an iterator is used after it was closed, or closed while it is used; so every call
 * of it holds this lock's shared side, and closing its exclusive side, with every iterator closed
 * first.
 *
 * <p>Thread-safe, but for {@link #write}, which one thread at a time may call.
 */
final class GuardedDatabase implements AutoCloseable {
  private static final WriteOptions SYNCED = new WriteOptions().sync(true);

  /** Keys are UTF-8, which has no byte of this value; a range without ends has an exact size. */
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

  /** Collects the changes of one write. */
  interface Changes {
    void fill(WriteBatch batch);
  }

  /** How a call of LevelDB failed, whichever exception its build throws. */
  static final class EngineException extends Exception {
    private static final long serialVersionUID = 1L;

    EngineException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** Holds the lock for one call. */
  private record Passage(Lock side) implements AutoCloseable {
    Passage {
      side.lock();
    }

    @Override
    public void close() {
      side.unlock();
    }
  }

  /**
   * Writes changes at once, synced on return. Takes as long as the disk takes.
   *
   * @throws EngineException if it may or may not have been written
   */
  void write(Changes changes) throws ClosedException, EngineException {
    try (Passage passage = new Passage(closeLock.readLock())) {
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

  /**
   * Bytes in the tables that the present state is made of: not those that only cursors still read,
   * and not what is in logs.
   */
  long tableBytes() throws ClosedException, EngineException {
    try (Passage passage = new Passage(closeLock.readLock())) {
      requireOpen();
      return calls.call(() -> database.getApproximateSizes(ALL_KEYS)[0]);
    } catch (RuntimeException e) {
      throw failed(e);
    }
  }

  /** Whether one is open. */
  boolean hasCursors() {
    return !cursors.isEmpty();
  }

  /** All entries as they are now, in the order of their keys. */
  Cursor cursor() throws ClosedException, EngineException {
    try (Passage passage = new Passage(closeLock.readLock())) {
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

  /** Waits for calls under way, then closes every cursor and the database. Idempotent. */
  @Override
  public void close() {
    try (Passage passage = new Passage(closeLock.writeLock())) {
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
    return new EngineException(String.valueOf(e.getMessage()), e);
  }

  /** A consistent view of the database, whatever is written meanwhile. One thread reads it. */
  final class Cursor implements AutoCloseable {
    private final DBIterator entries;
    private final Deque<Map.Entry<byte[], byte[]>> ahead = new ArrayDeque<>();
    private boolean ended;

    private Cursor(DBIterator entries) {
      this.entries = entries;
    }

    /** The next entry; empty at the end and from then on. Its arrays are the caller's own. */
    Optional<Map.Entry<byte[], byte[]>> next() throws ClosedException, EngineException {
      return use(ahead::poll);
    }

    boolean hasNext() throws ClosedException, EngineException {
      return use(ahead::peek).isPresent();
    }

    private Optional<Map.Entry<byte[], byte[]>> use(Supplier<Map.Entry<byte[], byte[]>> first)
        throws ClosedException, EngineException {
      try (Passage passage = new Passage(closeLock.readLock())) {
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
        close(); // where an iterator goes on behind what it could not read, nobody says
        throw failed(e);
      }
    }

    /** So that a call, which may have a way to go to its thread, is not made for every entry. */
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
      try (Passage passage = new Passage(closeLock.readLock())) {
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
