package io.registrar.log.internal.consensus.state;

import io.registrar.log.internal.consensus.model.DurableRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the current step's records and tracks how far the store has synced.
 *
 * <ol>
 *   <li>The records of one step form one batch. Batches have consecutive sequence numbers.
 *   <li>A message or delivery with a {@link #mark} waits until all records written before that mark
 *       are synced.
 * </ol>
 */
public final class Journal {
  private final List<DurableRecord> batch = new ArrayList<>();
  private long sequence;
  private long persisted;

  public void write(DurableRecord durable) {
    batch.add(durable);
  }

  public boolean isBatchEmpty() {
    return batch.isEmpty();
  }

  /** A sequence number that covers every record written so far. */
  public long mark() {
    return batch.isEmpty() ? sequence : sequence + 1;
  }

  public boolean synced(long mark) {
    return mark <= persisted;
  }

  public long sequence() {
    return sequence;
  }

  /** Ends the batch of this step. */
  public List<DurableRecord> take() {
    List<DurableRecord> taken = List.copyOf(batch);
    if (!taken.isEmpty()) {
      sequence++;
      batch.clear();
    }
    return taken;
  }

  public void persisted(long through) {
    if (through > sequence) {
      throw new IllegalStateException(
          "sequence " + through + " reported as synced, but only " + sequence + " was issued");
    }
    persisted = Math.max(persisted, through);
  }
}
