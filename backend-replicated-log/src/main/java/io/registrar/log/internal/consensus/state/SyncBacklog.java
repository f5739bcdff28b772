package io.registrar.log.internal.consensus.state;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * What is written but not yet synced, and whether the replica may run ahead of it.
 *
 * <ol>
 *   <li>It may run ahead only of records that extend or shorten the log. Any other changes who the
 *       replica is, what it has promised or which log it has.
 *   <li>It may run ahead for twice the silence timeout. A disk that hangs therefore stops its
 *       leader's heartbeats, and another member takes over.
 *   <li>Beyond a number of bytes it proposes nothing more. Its heartbeats go on, so that a burst of
 *       writes slows the leader down and does not depose it.
 * </ol>
 */
final class SyncBacklog {
  /** Counted for each record, so that small entries are bounded too. */
  private static final int RECORD_BYTES = 128;

  private record Write(long mark, long bytes, long at) {}

  private final ReplicaConfig config;
  private final Deque<Write> writes = new ArrayDeque<>();
  private long bytes;
  private long barrier;

  SyncBacklog(ReplicaConfig config) {
    this.config = config;
  }

  void written(DurableRecord durable, long mark, long now) {
    Write write = new Write(mark, RECORD_BYTES + entryBytes(durable), now);
    writes.add(write);
    bytes += write.bytes();
    if (!onlyMovesTheLog(durable)) {
      barrier = mark;
    }
  }

  void synced(long through) {
    while (!writes.isEmpty() && writes.peek().mark() <= through) {
      bytes -= writes.remove().bytes();
    }
  }

  boolean mayRunAhead(long now) {
    Write oldest = writes.peek();
    return oldest == null
        || oldest.mark() > barrier && now - oldest.at() < 2L * config.timing().silence();
  }

  boolean isFull() {
    return bytes > config.bounds().unsyncedBytes();
  }

  private static boolean onlyMovesTheLog(DurableRecord durable) {
    return durable instanceof DurableRecord.Accepted
        || durable instanceof DurableRecord.Learned
        || durable instanceof DurableRecord.Truncated;
  }

  private static int entryBytes(DurableRecord durable) {
    if (durable instanceof DurableRecord.Accepted it) {
      return it.vote().entry().content().encodedSize();
    }
    return durable instanceof DurableRecord.Learned it ? it.entry().content().encodedSize() : 0;
  }
}
