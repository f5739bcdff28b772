package io.registrar;

import io.registrar.record.Records;
import io.registrar.spi.BatchSize;
import io.registrar.spi.Limits;
import java.time.Duration;
import java.util.Optional;

/**
 * Forms the batches of a group commit. A batch usually takes all waiting operations. Under heavy
 * load it takes a third, so that one third can be decided while another is committed and the
 * callers of the last are answered. Guarded by the writer lock.
 */
final class Batcher implements AutoCloseable {
  /**
   * With fewer operations under way, the extra commits and thread switches cost more than they
   * save.
   */
  static final int HEAVY_LOAD = 500;

  private static final int STAGES = 3;
  private static final int UNLIMITED = Integer.MAX_VALUE;

  /** Roughly what deciding a built-in operation takes. */
  private static final long DECISION_NANOS = 10_000;

  private final SubmissionQueue queue;
  private final PendingOperations pending;
  private final Limits limits;
  private final BatchSize preferredSize;
  private final RegistrarOptions options;
  private final LookAhead lookAhead;
  private int maxBatchSize = UNLIMITED;
  private int lastBatchSize;
  private long commitNanos;
  private long lastCommitNanos = Long.MAX_VALUE;

  Batcher(
      SubmissionQueue queue,
      PendingOperations pending,
      Limits limits,
      BatchSize preferredSize,
      RegistrarOptions options) {
    this.queue = queue;
    this.pending = pending;
    this.limits = limits;
    this.preferredSize = preferredSize;
    this.options = options;
    this.lookAhead = new LookAhead(options.clock());
  }

  /**
   * Dequeues what is waiting. The callers of one batch submit again almost simultaneously, so it
   * gives them a moment: committing the first alone would make every round cost two commits.
   */
  void dequeue(long momentNanos) {
    lookAhead.await(); // more may arrive meanwhile
    if (lastBatchSize > 1 && pending.operations() == 0) {
      queue.awaitAtLeast(lastBatchSize, momentNanos);
    }
    pending.add(queue.drain(options.queueCapacity() - pending.operations()));
  }

  /**
   * Begins the next batch. Decisions made ahead count only if the state that they assumed is the
   * one that became durable, and their operations are the next in order.
   */
  PendingBatch begin(Records durable, AuditRing ring) {
    Optional<PendingBatch> ahead = lookAhead.take();
    // In a running pipeline, the callers of the last batch have had no time to return.
    int load = pending.operations() + (ahead.isPresent() ? lastBatchSize : 0);
    // Where one commit takes longer than all decisions, fewer commits are better.
    boolean split = load >= HEAVY_LOAD && load * DECISION_NANOS >= commitNanos;
    maxBatchSize = split ? load / STAGES : UNLIMITED;
    if (ahead.isPresent()
        && ahead.get().isBasedOn(durable)
        && pending.removeIfFirst(ahead.get().taken())) {
      return ahead.get();
    }
    return new PendingBatch(durable, ring, limits, preferredSize);
  }

  /** Decides pending operations until the batch is complete. */
  void fill(PendingBatch batch) {
    pending.fill(batch, maxBatchSize, options.clock());
    lastBatchSize = batch.taken().size();
  }

  /** Under heavy load, starts deciding the successor of a batch that is about to be committed. */
  void decideSuccessorOf(PendingBatch batch) {
    boolean alone = lastBatchSize == 1; // as are those that are retried one by one
    if (maxBatchSize != UNLIMITED
        && !alone
        && pending.operations() > 0
        && batch.moveCommit() == null) {
      lookAhead.start(
          new PendingBatch(batch.records(), batch.ring(), limits, preferredSize),
          pending.first(maxBatchSize));
    }
  }

  /**
   * Counts the faster of the last two commits, so that a single slow one does not stop the
   * pipeline.
   */
  void commitTook(Duration time) {
    commitNanos = Math.min(time.toNanos(), lastCommitNanos);
    lastCommitNanos = time.toNanos();
  }

  /** Stops splitting until a commit succeeds, since each attempt may take a whole timeout. */
  void commitFailed() {
    commitNanos = Long.MAX_VALUE;
  }

  @Override
  public void close() {
    lookAhead.close();
  }
}
