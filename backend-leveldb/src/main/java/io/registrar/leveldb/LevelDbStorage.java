package io.registrar.leveldb;

import io.registrar.internal.base.backend.EmptiedFile;
import io.registrar.internal.base.disk.OpenedDirectory;
import io.registrar.leveldb.internal.engine.Engines;
import io.registrar.leveldb.internal.engine.GuardedDatabase.EngineException;
import io.registrar.leveldb.internal.files.FirstBytesWatch;
import io.registrar.leveldb.internal.files.LiveFiles;
import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Election;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Limits;
import io.registrar.spi.NotSupportedException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * [Internal] One registry in one LevelDB, opened exclusively by this process. A commit is one
 * synced batch with the head and the records, written by the calling thread. An {@code acquire}
 * writes only the head, so the fence survives a restart.
 *
 * <p>A failed write may or may not have reached the disk, yet LevelDB would continue. This storage
 * rejects all further reads and writes with {@link ClosedException}, so that it is opened again.
 *
 * @hidden
 */
public final class LevelDbStorage implements Storage {
  private static final Logger LOG = LoggerFactory.getLogger(LevelDbStorage.class);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);
  private static final Limits LIMITS = new Limits(4 << 20, 16 << 20, 100_000);

  private final RootDirectory root;
  private final Path directory;
  private final OpenedDirectory opened;
  private final OpenStore store;
  private final LiveFiles liveFiles;
  private final FirstBytesWatch firstBytes;
  private final ReentrantLock writeLock = new ReentrantLock();
  private volatile HeadEntry head;
  private volatile boolean closed;
  private volatile Optional<Path> emptied = Optional.empty();

  private LevelDbStorage(
      RootDirectory root, Path directory, OpenedDirectory opened, StoreOpener opening) {
    this.root = root;
    this.directory = directory;
    this.opened = opened;
    this.store = opening.store();
    this.liveFiles = new LiveFiles(directory, opened);
    this.firstBytes = new FirstBytesWatch(directory, opened);
    this.head = opening.head();
  }

  static LevelDbStorage open(RootDirectory root, Path directory, Engines.Engine engine)
      throws StorageException {
    OpenedDirectory opened = StoreDirectory.hold(root, directory);
    try {
      return new LevelDbStorage(
          root, directory, opened, StoreOpener.open(directory, opened, engine, root.option()));
    } catch (StorageException | RuntimeException | Error e) {
      release(opened);
      throw e;
    }
  }

  private static void release(OpenedDirectory opened) {
    try {
      opened.close();
    } catch (IOException e) {
      LOG.warn("LevelDB: a store's directory did not close cleanly", e);
    }
  }

  @Override
  public Limits limits() {
    return LIMITS;
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.DURABLE);
  }

  @Override
  public StorageSession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    lock(timeout, "acquire");
    try {
      requireOpen();
      requireOwnDirectory();
      // Rules 3.1 and 4.1: the new epoch is synced, and the snapshot taken, under the write lock.
      head = store.write(head.acquired(floor.epoch()));
      return new LevelDbSession(this, store.snapshot(), floor.version());
    } catch (EngineException e) {
      throw new UnavailableException(String.valueOf(e.getMessage()), e);
    } finally {
      unlock();
    }
  }

  @Override
  public Snapshot read(Duration timeout) throws StorageException {
    requireOpen();
    return store.snapshot();
  }

  /** Called by the thread that uses the session. */
  long commit(LevelDbSession session, Batch batch, Duration timeout) throws StorageException {
    lock(timeout, "commit");
    try {
      session.state().requireOpen();
      requireLatest(session);
      session.state().requireSnapshotOver();
      LIMITS.check(batch);
      requireOwnDirectory();
      // Rules 2.1 and 2.2: the head and the records are one synced write batch.
      head = store.write(head.committed(session.floorVersion(), batch.header()), batch);
      return head.version();
    } catch (EngineException e) {
      LOG.error("LevelDB: {}", e.getMessage(), e.getCause());
      // Rule 5.2: a failed write may have reached the disk.
      throw new CommitUnknownException(String.valueOf(e.getMessage()), e);
    } finally {
      unlock();
    }
  }

  /** Closes a session after any running commit has finished, or after a timeout if it hangs. */
  void close(LevelDbSession session) {
    boolean locked = lockedWithin(CLOSE_TIMEOUT);
    session.state().close();
    if (locked) {
      unlock();
    }
  }

  /** Rule 3.2, the fence: a commit calls this under the write lock, which acquire takes too. */
  void requireLatest(LevelDbSession session) throws StorageException {

    requireOpen();
    long latest = head.epoch();
    if (session.epoch() != latest) {
      throw new FencedException(
          "the session of epoch " + session.epoch() + " was fenced by epoch " + latest);
    }
    store.requireHealthy();
  }

  private void requireOpen() throws ClosedException {
    if (closed) {
      throw new ClosedException("the storage in " + directory + " was closed");
    }
  }

  /** Any write can make LevelDB create and delete files, which it finds by their paths. */
  private void requireOwnDirectory() throws UnavailableException {
    Optional<Path> another = opened.another();
    if (another.isPresent()) {
      throw new UnavailableException(OpenedDirectory.describe(another.get()));
    }
  }

  private void lock(Duration timeout, String purpose) throws UnavailableException {
    if (writeLock.tryLock()) {
      return; // no wait, so a pending interrupt does not matter
    }
    try {
      if (!writeLock.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new UnavailableException(
            "cannot "
                + purpose
                + " in "
                + directory
                + ": timed out waiting for another write after "
                + timeout
                + ", so this one was not begun; try again, and check the disk");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException(
          "interrupted before the " + purpose + " in " + directory + " began", e);
    }
  }

  @Override
  public Election election() throws StorageException {
    throw new NotSupportedException(
        "a registry in LevelDB has no election: one process at a time opens it");
  }

  @Override
  public ChangeFeed changes(long afterVersion) throws StorageException {
    throw new NotSupportedException("a registry in LevelDB has no change feed");
  }

  @Override
  public void upgrade(int level, Duration timeout) throws StorageException {
    requireOpen();
    requireOwnDirectory();
    try {
      root.upgrade(level);
    } catch (IOException e) {
      throw new UnavailableException(
          root.path() + " cannot be upgraded to a newer format (" + e + "); check the disk", e);
    }
  }

  @Override
  public Optional<Path> deletedFile() {
    store.checkLock(); // an idle leader would otherwise go on serving old records
    return opened.another().or(this::deletedLiveFile).or(this::emptiedFile);
  }

  @Override
  public Optional<String> whyUnwritable() {
    return store.whyFull();
  }

  private Optional<Path> deletedLiveFile() {
    return liveFiles.deleted().filter(any -> ownsFiles());
  }

  private Optional<Path> emptiedFile() {
    if (emptied.isEmpty() && !closed) {
      store
          .damagedTable()
          .map(EmptiedFile::contentsOf)
          .or(
              () ->
                  store.hasJavaEngine()
                      ? firstBytes.emptied(store.idleAfterWrite())
                      : Optional.empty())
          .filter(any -> ownsFiles())
          .ifPresent(contents -> emptied = Optional.of(contents));
    }
    return emptied;
  }

  /** The files may be those of a later opening, or of a process that has taken the lock. */
  private boolean ownsFiles() {
    return !closed && store.checkLock().isEmpty();
  }

  @Override
  public void close() {
    closed = true;
    if (lockedWithin(CLOSE_TIMEOUT)) {
      unlock();
    } else {
      LOG.warn(
          "LevelDB: a write in {} has not finished within {}; its files and lock are held until"
              + " it does",
          directory,
          CLOSE_TIMEOUT);
    }
  }

  /** The last thread to unlock after {@link #close()} closes the store. */
  private void unlock() {
    try {
      if (closed) {
        store.close();
        release(opened);
      }
    } finally {
      writeLock.unlock();
    }
  }

  /** Ignores interrupts: closing is short, and must not be skipped. */
  private boolean lockedWithin(Duration timeout) {
    return Uninterruptibly.await(Deadline.after(timeout), writeLock::tryLock);
  }
}
