package io.registrar.log.internal.runtime.loop;

import java.time.Duration;

/** A replica's counters since startup. Each is written by one thread at a time, and read by any. */
public final class ReplicaMetrics {
  private final DiskDelay disk = new DiskDelay();
  private volatile Duration lastSync = Duration.ZERO;
  private volatile long recoveries;
  private volatile long damages;
  private volatile long elections;
  private volatile boolean diskStaysBehind;
  private volatile PeerMetrics peers = PeerMetrics.NONE;

  ReplicaMetrics() {}

  /** How long the last sync took. */
  public Duration lastSync() {
    return lastSync;
  }

  /** How often this replica has set its store aside, including at startup. */
  public long recoveries() {
    return recoveries;
  }

  /**
   * The number of damaged records found, counting at most a hundred at startup. A lost log counts
   * as one.
   */
  public long damages() {
    return damages;
  }

  /** How often it has won the lease since its start. */
  public long elections() {
    return elections;
  }

  /** The peer metrics as of the last tick. */
  public PeerMetrics peers() {
    return peers;
  }

  /** Whether it leads and its disk stays behind the others', as of the last tick; see DiskLag. */
  public boolean diskStaysBehind() {
    return diskStaysBehind;
  }

  public DiskDelay disk() {
    return disk;
  }

  void diskStaysBehind(boolean behind) {
    diskStaysBehind = behind;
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
