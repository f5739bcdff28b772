package io.registrar.campaign.cluster;

/**
 * An event that opens a narrow window. All are seen from outside the product.
 *
 * <p>A fault follows its moment by a millisecond or more, and a signal by tens of them on a busy
 * machine. The campaign takes any sync for a commit or a vote, also the sync of a witness or a
 * lease.
 */
public enum Moment {
  /** A machine that stores the records has begun a sync. */
  COMMIT_IN_FLIGHT,
  /** One that is not the leading master has ended a sync, and so sends its vote or its reply. */
  VOTE_SENT,
  /** A client has learned that its write took effect. */
  ACKNOWLEDGED,
  /** A master is elected, and has not recovered the registry yet. */
  LEASE_WON,
  /** The replicated log's leader is writing a snapshot. */
  SNAPSHOT_BEGUN,
  /** The replicated log has dropped its entries before a snapshot. */
  SNAPSHOT_ENDED,
  /** That was a second ago, so it is on the disks, and a member that starts needs the snapshot. */
  SNAPSHOT_NEEDED;

  public boolean isOfSnapshot() {
    return this == SNAPSHOT_BEGUN || this == SNAPSHOT_ENDED || this == SNAPSHOT_NEEDED;
  }
}
