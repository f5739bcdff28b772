package io.registrar.log.internal.consensus.step;

import io.registrar.log.internal.consensus.model.Content;

/**
 * Limits on memory use and message size.
 *
 * @param entryBytes the largest encoded entry that is proposed
 * @param pending requests that may wait at one replica
 * @param catchUpBytes of entries in one answer to a learner
 * @param distance how many positions a learner may be behind when it becomes a voter; one that
 *     keeps pace may be further behind
 * @param unsyncedBytes beyond which a coordinator proposes nothing until its disk has caught up
 */
public record ReplicaLimits(
    int entryBytes, int pending, int catchUpBytes, int distance, int unsyncedBytes) {
  /**
   * For a registry: entries up to 4 MiB, 64 requests, 1 MiB per catch-up message, 16 MiB unsynced.
   */
  public static final ReplicaLimits DEFAULT = new ReplicaLimits(4 << 20, 64, 1 << 20, 64, 16 << 20);

  /** Rejects bounds outside the supported range. */
  public ReplicaLimits {
    if (entryBytes < 256
        || entryBytes > Content.MAX_PAYLOAD_BYTES / 2
        || pending < 1
        || catchUpBytes < 1
        || catchUpBytes > Content.MAX_PAYLOAD_BYTES / 2
        || distance < 0
        || unsyncedBytes < 0) {
      throw new IllegalArgumentException("bounds out of range");
    }
  }
}
