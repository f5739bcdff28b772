package io.registrar.log.internal.runtime;

import io.registrar.internal.Daemons;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.Position;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes and syncs a replica's records, either on the calling thread or in the background. A leader
 * that runs ahead of its disk needs the background; for any other replica, the change of thread
 * would only delay its vote. One job runs at a time, and takes all that was queued before it.
 *
 * <p>Confined to the replica's thread, except for {@link #read}.
 */
final class StoreWriter {
  /** A piece of the store's work. */
  @FunctionalInterface
  private interface Job {
    /** Returns the sequence number that is synced afterwards. */
    long run() throws IOException;
  }

  private final RecordStore store;
  private final Supplier<List<DurableRecord>> checkpoint;
  private final ReplicaMetrics metrics;
  private final UnwrittenEntries unwritten;
  private final Runnable afterJob;
  private final Runnable afterTruncation;
  private final ExecutorService background;
  private List<DurableRecord> queued = new ArrayList<>();
  private @Nullable Footing truncation;
  private @Nullable Future<Long> running;
  private long sequence;
  private long synced;

  /**
   * @param checkpoint called on the replica's thread, when the replica has emitted nothing but what
   *     was given to this writer
   * @param afterJob called on the background thread when {@link #collect} has something to find
   * @param afterTruncation called on either thread when segments may have become obsolete
   */
  StoreWriter(
      ReplicaSetup setup,
      Supplier<List<DurableRecord>> checkpoint,
      ReplicaMetrics metrics,
      Runnable afterJob,
      Runnable afterTruncation) {
    this.store = setup.store();
    this.checkpoint = checkpoint;
    this.metrics = metrics;
    this.unwritten = new UnwrittenEntries(store);
    this.afterJob = afterJob;
    this.afterTruncation = afterTruncation;
    this.background =
        Executors.newSingleThreadExecutor(Daemons.named("log-writer-" + setup.config().self()));
  }

  /** Takes a step's records. Unless it is told to defer them, it writes them at once if it can. */
  void add(List<DurableRecord> records, long through, boolean defer) throws IOException {
    sequence = through;
    if (defer || running != null || !queued.isEmpty()) {
      queued.addAll(records);
      unwritten.add(records);
    } else {
      store.append(records, checkpoint);
    }
  }

  /** Has the next sync truncate the store. */
  void truncate(Footing footing) {
    truncation = footing;
  }

  /** The sequence number of the last record that needs a sync. */
  long sequence() {
    return sequence;
  }

  boolean isUnsynced() {
    return sequence > synced;
  }

  /** The sequence number through which all is known to be durable. */
  long synced() {
    return synced;
  }

  /** Whether anything waits for a job, and none is running. */
  boolean hasWork() {
    return running == null && (isUnsynced() || truncation != null || !queued.isEmpty());
  }

  /** Waits for the running job, and writes what is queued on this thread. Does not sync. */
  void writeHere() throws IOException {
    awaitJob();
    if (!queued.isEmpty()) {
      store.append(takeQueued(), checkpoint);
      unwritten.keepOnly(queued);
    }
  }

  /** Does all the work on this thread. */
  void syncHere() throws IOException {
    writeHere();
    synced = syncJob().run();
  }

  /** Begins all the work in the background. Requires {@link #hasWork}. */
  void syncInBackground() {
    List<DurableRecord> records = takeQueued();
    List<DurableRecord> state = checkpoint.get(); // the replica will have moved on
    Job sync = syncJob();
    Callable<Long> work =
        () -> {
          if (!records.isEmpty()) {
            store.append(records, () -> state);
          }
          return sync.run();
        };
    FutureTask<Long> job =
        new FutureTask<>(work) {
          @Override
          protected void done() {
            afterJob.run();
          }
        };
    background.execute(job);
    running = job;
  }

  /** Takes note of a job that has ended, and throws what it threw. Does not block. */
  void collect() throws IOException {
    if (running != null && running.isDone()) {
      awaitJob();
    }
  }

  /** As {@link RecordStore#read}, written or not. Any thread may call this. */
  List<Entry> read(Position from, Position through, int maxBytes) throws IOException {
    return unwritten.read(from, through, maxBytes);
  }

  /** Drops what is queued and sets the store aside, for a replica that begins anew. */
  void setAside() throws IOException {
    awaitJob();
    queued.clear();
    unwritten.keepOnly(queued);
    truncation = null;
    sequence = 0;
    synced = 0;
    store.setAside();
  }

  /** Waits for the running job, and closes the store. */
  void close() throws IOException {
    background.shutdown();
    try (store) {
      awaitJob();
    }
  }

  private List<DurableRecord> takeQueued() {
    List<DurableRecord> taken = queued;
    queued = new ArrayList<>();
    return taken;
  }

  private Job syncJob() {
    long through = sequence;
    boolean needsSync = isUnsynced();
    Footing footing = truncation;
    truncation = null;
    return () -> {
      if (needsSync) {
        long began = System.nanoTime();
        store.sync();
        metrics.synced(Duration.ofNanos(System.nanoTime() - began));
      }
      if (footing != null) {
        store.truncate(footing);
        afterTruncation.run();
      }
      return through;
    };
  }

  private void awaitJob() throws IOException {
    Future<Long> job = running;
    if (job == null) {
      return;
    }
    running = null;
    try {
      synced = job.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while a write was under way");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      } else if (e.getCause() instanceof Error failure) {
        throw failure;
      }
      throw new IllegalStateException(e.getCause());
    }
    unwritten.keepOnly(queued);
  }
}
