package io.registrar.log.internal.consensus.state;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Collects the current step's records and tracks how far the store has synced.
 *
 * <ol>
 *   <li>The records of one step form one batch. Batches that need a sync have consecutive sequence
 *       numbers; the others share the number of the batch before.
 *   <li>A message or delivery with a {@link #mark} waits until all records written before that mark
 *       are synced, except those of {@link #writeWithoutSync}.
 * </ol>
 */
public final class Journal {
  /** The records of the current step (rule 1). */
  private final List<DurableRecord> batch = new ArrayList<>();

  private final SyncBacklog backlog;
  private final LongSupplier now;
  private boolean batchNeedsSync;

  /** The number of the last batch that has ended and needed a sync; 0 if none (rule 1). */
  private long sequence;

  /** The highest sequence number that was reported as synced; 0 if none (rule 2). */
  private long persisted;

  Journal(ReplicaConfig config, LongSupplier now) {
    this.backlog = new SyncBacklog(config);
    this.now = now;
  }

  public void write(DurableRecord durable) {
    batch.add(durable);
    batchNeedsSync = true;
    backlog.written(durable, mark(), now.getAsLong());
  }

  /** Writes a record that nothing waits for. A later sync takes it along. */
  public void writeWithoutSync(DurableRecord durable) {
    batch.add(durable);
  }

  public boolean isBatchEmpty() {
    return batch.isEmpty();
  }

  /** A sequence number that covers every record written so far. */
  public long mark() {
    return batchNeedsSync ? sequence + 1 : sequence;
  }

  public boolean synced(long mark) {
    return mark <= persisted;
  }

  /** Whether what is unsynced is within the rules of {@link SyncBacklog}. */
  public boolean mayRunAhead() {
    return backlog.mayRunAhead(now.getAsLong());
  }

  /** Whether the records are synced that {@link SyncBacklog} lets nothing overtake. */
  public boolean isIdentitySynced() {
    return backlog.isIdentitySynced();
  }

  /** Whether so much is unsynced that no further entry may be proposed, accepted or fetched. */
  public boolean isBacklogFull() {
    return backlog.isFull();
  }

  public long sequence() {
    return sequence;
  }

  /** Ends the batch of this step. */
  public List<DurableRecord> take() {
    List<DurableRecord> taken = List.copyOf(batch);
    sequence = mark();
    batchNeedsSync = false;
    batch.clear();
    return taken;
  }

  public void persisted(long through) {
    if (through > sequence) {
      throw new IllegalStateException(
          "sequence " + through + " reported as synced, but only " + sequence + " was issued");
    }
    persisted = Math.max(persisted, through);
    backlog.synced(persisted, now.getAsLong());
  }
}
