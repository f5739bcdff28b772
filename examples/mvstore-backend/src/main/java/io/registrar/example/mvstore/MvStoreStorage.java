package io.registrar.example.mvstore;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Election;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Limits;
import io.registrar.spi.NotSupportedException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.CopiedSnapshot;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * One registry in one MVStore. All steps run on one dedicated thread, so each is atomic, and
 * interrupting a caller cannot close the engine's file.
 */
final class MvStoreStorage implements Storage {
  private static final Limits LIMITS = new Limits(1 << 20, 4 << 20, 10_000);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  private final Path file;
  private final Engine engine;

  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(task -> new Thread(task, "mvstore"));
  private @Nullable RuntimeException failure;
  private volatile boolean closed;

  MvStoreStorage(Path file) throws StorageException {
    this.file = file;
    try {
      // MVStore takes a read that was interrupted for damage, so it is opened on that thread too.
      engine = run(() -> new Engine(file));
    } catch (StorageException | RuntimeException e) {
      thread.shutdown();
      throw e;
    }
  }

  /** A task with exclusive access to the engine. */
  @FunctionalInterface
  interface Step<T> {
    T run() throws StorageException;
  }

  /** Runs a step on the storage's thread. Waits uninterruptibly, preserving the interrupt flag. */
  <T> T run(Step<T> step) throws StorageException {
    CompletableFuture<T> end = new CompletableFuture<>();
    try {
      thread.execute(
          () -> {
            try {
              end.complete(step.run());
            } catch (StorageException | RuntimeException | Error e) {
              end.completeExceptionally(e);
            }
          });
      return end.join();
    } catch (RejectedExecutionException e) {
      throw new ClosedException("the storage was closed", e);
    } catch (CompletionException e) {
      if (e.getCause() instanceof StorageException refusal) {
        throw refusal;
      }
      throw e;
    }
  }

  /** Waits for a commit in flight (rule 6.1). */
  void awaitSteps() {
    CountDownLatch reached = new CountDownLatch(1);
    Deadline deadline = Deadline.after(CLOSE_TIMEOUT);
    try {
      thread.execute(reached::countDown);
      Uninterruptibly.await(deadline, reached::await);
    } catch (RejectedExecutionException storageClosed) {
      Uninterruptibly.await(deadline, thread::awaitTermination);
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
  public MvStoreSession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    return run(() -> acquire(floor));
  }

  private MvStoreSession acquire(Floor floor) throws StorageException {
    requireUsable();
    Engine.Head head = engine.head();
    long epoch = Math.max(head.epoch(), floor.epoch()) + 1;
    try {
      engine.setHead(new Engine.Head(head.version(), epoch, head.header()));
      engine.commit();
    } catch (RuntimeException e) {
      failure = e;
      throw new UnavailableException("epoch " + epoch + " could not be written", e);
    }
    return new MvStoreSession(this, epoch, floor.version(), snapshot());
  }

  @Override
  public CopiedSnapshot read(Duration timeout) throws StorageException {
    return run(this::snapshot);
  }

  private CopiedSnapshot snapshot() throws StorageException {
    requireUsable();
    Engine.Head head = engine.head();
    List<StoredRecord> records = new ArrayList<>();
    try {
      engine.records.forEach((name, value) -> records.add(new StoredRecord(key(name), value)));
    } catch (RuntimeException e) {
      throw new DamagedException("a record of version " + head.version() + " cannot be read", e);
    }
    return new CopiedSnapshot(
        head.version(), head.epoch(), head.header(), records.iterator(), () -> closed);
  }

  /** Rules 2.1 and 2.2: the records and the head are one synced commit of the engine. */
  long commit(MvStoreSession session, Batch batch) throws StorageException {
    Engine.Head head = requireLatest(session);
    LIMITS.check(batch);
    long version = Math.max(head.version(), session.floor()) + 1;
    try {
      for (RecordKey key : batch.deletes()) {
        engine.records.remove(name(key));
      }
      for (StoredRecord put : batch.puts()) {
        engine.records.put(name(put.key()), put.value().clone());
      }
      engine.setHead(new Engine.Head(version, head.epoch(), batch.header()));
      engine.commit();
      return version;
    } catch (RuntimeException e) {
      // Memory and file may now differ; only reopening shows what was stored.
      failure = e;
      throw new CommitUnknownException("version " + version + " could not be written", e);
    }
  }

  /** Rule 3.2, the fence: a commit checks it in the same step in which it writes. */
  Engine.Head requireLatest(MvStoreSession session) throws StorageException {
    requireUsable();
    Engine.Head head = engine.head();
    if (head.epoch() != session.epoch()) {
      throw new FencedException(
          "epoch " + session.epoch() + " was fenced by epoch " + head.epoch());
    }
    return head;
  }

  private void requireUsable() throws StorageException {
    if (closed) {
      throw new ClosedException("the storage was closed");
    }
    if (failure != null) {
      throw new UnavailableException("a write has failed: open the storage again", failure);
    }
  }

  /** A kind has no slash, so the first one ends it. */
  private static String name(RecordKey key) {
    return key.kind() + "/" + key.id();
  }

  private static RecordKey key(String name) {
    int slash = name.indexOf('/');
    return new RecordKey(name.substring(0, slash), name.substring(slash + 1));
  }

  @Override
  public Election election() throws StorageException {
    throw new NotSupportedException("mvstore has no election: only one process opens the file");
  }

  @Override
  public ChangeFeed changes(long afterVersion) throws StorageException {
    throw new NotSupportedException("mvstore has no change feed");
  }

  /** Does not use the storage's thread, so that it neither waits for a commit nor delays one. */
  @Override
  public Optional<Path> deletedFile() {
    return Optional.of(file).filter(any -> engine.file.isGone());
  }

  @Override
  public void close() {
    try {
      run(
          () -> {
            if (!closed) {
              closed = true;

              engine.close();
              thread.shutdown();
            }
            return true;
          });
    } catch (ClosedException again) {
      return;
    } catch (StorageException e) {
      throw new IllegalStateException("unexpected failure while closing the storage", e);
    }
  }
}
