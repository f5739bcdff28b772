package io.registrar.log.internal.consensus.state;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * What is written but not yet synced, and whether the replica may run ahead of it.
 *
 * <ol>
 *   <li>It may not run ahead of a record that changes who the replica is, whether it votes or which
 *       log it has. Peers would hear of an incarnation or a start that a power loss takes back.
 *   <li>It may run ahead until its disk has completed no sync for twice the silence timeout. A disk
 *       that hangs therefore stops its leader's heartbeats, and another member takes over.
 *   <li>Beyond a number of bytes it proposes, accepts and fetches nothing more. Heartbeats and
 *       their answers go on, so that a burst of writes slows the leader down and does not depose
 *       it.
 * </ol>
 */
final class SyncBacklog {
  /** Counted for each record, so that small entries are bounded too. */
  private static final int RECORD_BYTES = 128;

  private record Write(long mark, long bytes, long at) {}

  private final ReplicaConfig config;

  /** The records that await a sync, oldest first, each with its journal sequence and its tick. */
  private final Deque<Write> writes = new ArrayDeque<>();

  /** The size of {@link #writes}: their entries, and {@link #RECORD_BYTES} for each (rule 3). */
  private long bytes;

  /** The journal sequence of the last record that nothing may run ahead of; 0 if none (rule 1). */
  private long barrier;

  /** The tick of the last report of a sync, even one that repeated its sequence (rule 2). */
  private long syncedAt;

  SyncBacklog(ReplicaConfig config) {
    this.config = config;
  }

  void written(DurableRecord durable, long mark, long now) {
    Write write = new Write(mark, RECORD_BYTES + entryBytes(durable), now);
    writes.add(write);
    bytes += write.bytes();
    if (!keepsTheIdentity(durable)) {
      barrier = mark;
    }
  }

  void synced(long through, long now) {
    syncedAt = now;
    while (!writes.isEmpty() && writes.peek().mark() <= through) {
      bytes -= writes.remove().bytes();
    }
  }

  boolean isIdentitySynced() {
    Write oldest = writes.peek();
    return oldest == null || oldest.mark() > barrier;
  }

  boolean mayRunAhead(long now) {
    Write oldest = writes.peek();
    boolean hangs =
        oldest != null && now - Math.max(oldest.at(), syncedAt) >= 2L * config.timing().silence();
    return isIdentitySynced() && !hangs;
  }

  boolean isFull() {
    return bytes > config.bounds().unsyncedBytes();
  }

  private static boolean keepsTheIdentity(DurableRecord durable) {
    return durable instanceof DurableRecord.Accepted
        || durable instanceof DurableRecord.Learned
        || durable instanceof DurableRecord.ChosenThrough
        || durable instanceof DurableRecord.Truncated
        || durable instanceof DurableRecord.Promised
        || durable instanceof DurableRecord.Staging
        || durable instanceof DurableRecord.Staged;
  }

  private static int entryBytes(DurableRecord durable) {
    if (durable instanceof DurableRecord.Accepted it) {
      return it.vote().entry().content().encodedSize();
    }
    if (durable instanceof DurableRecord.Staged it) {
      return it.entry().content().encodedSize();
    }
    return durable instanceof DurableRecord.Learned it ? it.entry().content().encodedSize() : 0;
  }
}
