package io.registrar.log.internal.runtime;

import java.time.Duration;

/** What a replica counts from its start on. Written by its own thread, read by any. */
public final class ReplicaMetrics {
  private volatile Duration lastSync = Duration.ZERO;
  private volatile long recoveries;
  private volatile long damages;
  private volatile long elections;
  private volatile PeerMetrics peers = PeerMetrics.NONE;

  ReplicaMetrics() {}

  /** How long the last sync took. */
  public Duration lastSync() {
    return lastSync;
  }

  /** How often this replica has set its store aside since its start, or at it. */
  public long recoveries() {
    return recoveries;
  }

  /**
   * How many records of its store were found damaged, the first hundred at the start, and since; a
   * log that is lost counts as one.
   */
  public long damages() {
    return damages;
  }

  /** How often it has won the lease since its start. */
  public long elections() {
    return elections;
  }

  /** How the others stand, as of the last tick. */
  public PeerMetrics peers() {
    return peers;
  }

  void synced(Duration took) {
    lastSync = took;
  }

  void recovered() {
    recoveries++;
  }

  void damaged(int records) {
    damages += records;
  }

  void elected() {
    elections++;
  }

  void seen(PeerMetrics now) {
    peers = now;
  }
}
