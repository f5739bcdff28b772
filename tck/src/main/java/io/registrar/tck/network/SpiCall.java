package io.registrar.tck.network;

import io.registrar.tck.history.BatchKind;
import java.util.EnumSet;
import java.util.Set;

/** [Internal] The SPI calls that reach the engine, into which faults are injected. */
public enum SpiCall {
  OPEN("an open"),
  SESSION_CLOSE("the close of a session"),
  FIRST_ACQUIRE("the first acquire of a registry"),
  ACQUIRE("an acquire"),
  ACQUIRE_PAGES("an acquire with a floor, and the pages of its snapshot"),
  ACQUIRE_UNDER_LEASE("an acquire by the holder of the election's lease"),
  COMMIT("a small commit"),
  COMMIT_AFTER_FLOOR("the first commit after an acquire with a floor"),
  COMMIT_MANY_KEYS("a commit of many keys"),
  COMMIT_LARGE_VALUES("a commit of large values"),
  COMMIT_FULL("a commit as large as the limits allow"),
  CONFIRM("a confirm"),
  CONFIRM_FENCED("a confirm of a session that has been replaced"),
  CONFIRM_FENCED_UNDER_LEASE("a confirm of a replaced session whose storage has won the lease"),
  READ_PAGES("a read and its pages"),
  READ_LARGE_VALUES("a read of large values"),
  READ_HEAD("a readHead"),
  FEED_LIVE("the steps of a feed beside commits"),
  FEED_BEHIND("the steps of a new feed that is behind"),
  FEED_LARGE("a feed's step of many keys"),
  MERGED_LIVE("the steps of a merged feed beside commits"),
  MERGED_BEHIND("the steps of a new merged feed that is behind"),
  MERGED_LARGE("a merged feed's step of many keys"),
  CAMPAIGN("a campaign"),
  CAMPAIGN_IN_VAIN("a campaign while another leads"),
  RENEWAL("the renewal of a lease"),
  RESIGN("a resignation");

  private final String words;

  SpiCall(String words) {
    this.words = words;
  }

  /** Returns the calls from this one to {@code last}, inclusive. */
  public Set<SpiCall> to(SpiCall last) {
    return EnumSet.range(this, last);
  }

  static SpiCall commitOf(BatchKind size) {
    return switch (size) {
      case SMALL -> COMMIT;
      case MANY_KEYS -> COMMIT_MANY_KEYS;
      case LARGE_VALUES -> COMMIT_LARGE_VALUES;
      case FULL -> COMMIT_FULL;
    };
  }

  boolean isOfAnElection() {
    return CAMPAIGN.to(RESIGN).contains(this);
  }

  /** Whether its storage wins the election first. */
  boolean isUnderLease() {
    return this == ACQUIRE_UNDER_LEASE || this == CONFIRM_FENCED_UNDER_LEASE;
  }

  boolean isOfAFeed() {
    return FEED_LIVE.to(MERGED_LARGE).contains(this);
  }

  boolean isALiveFeed() {
    return this == FEED_LIVE || this == MERGED_LIVE;
  }

  boolean isOfASession() {
    return this == SESSION_CLOSE || COMMIT.to(CONFIRM_FENCED_UNDER_LEASE).contains(this);
  }

  /** Whether a correct storage may make it without its engine. */
  boolean mayBeLocal() {
    return this == OPEN || this == SESSION_CLOSE || this == RENEWAL;
  }

  boolean isACommit() {
    return COMMIT.to(COMMIT_FULL).contains(this);
  }

  /** The size of what it writes or reads. */
  BatchKind size() {
    return switch (this) {
      case ACQUIRE_PAGES, COMMIT_MANY_KEYS, READ_PAGES, FEED_LARGE, MERGED_LARGE ->
          BatchKind.MANY_KEYS;
      case COMMIT_LARGE_VALUES, READ_LARGE_VALUES -> BatchKind.LARGE_VALUES;
      case COMMIT_FULL -> BatchKind.FULL;
      default -> BatchKind.SMALL;
    };
  }

  @Override
  public String toString() {
    return words;
  }
}
