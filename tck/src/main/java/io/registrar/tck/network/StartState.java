package io.registrar.tck.network;

import io.registrar.tck.history.BatchKind;
import java.util.EnumSet;

/** The state of the storage when the call under test begins. */
enum StartState {
  USUAL("as usual"),
  NEVER_OPENED("nobody has opened the registry before"),
  CONNECTIONS_CUT("its idle connections have just been cut"),
  RESTARTED("the engine has just been killed and started again"),
  WAITING("the feed has caught up, and waits"),
  RESIGNED("an earlier leader has resigned"),
  EXPIRED("the lease of an earlier leader has run out"),
  UNKNOWN_ARRIVED("its last commit has an unknown outcome, and has arrived"),
  UNKNOWN_ON_ITS_WAY("its last commit has an unknown outcome, and is still on its way"),
  MANY_KEYS_ARRIVED("its last commit, of many keys, has an unknown outcome, and has arrived"),
  MANY_KEYS_ON_THEIR_WAY(
      "its last commit, of many keys, has an unknown outcome, and is still on its way"),
  LARGE_VALUES_ARRIVED("its last commit, of large values, has an unknown outcome, and has arrived"),
  LARGE_VALUES_ON_THEIR_WAY(
      "its last commit, of large values, has an unknown outcome, and is still on its way");

  private final String words;

  StartState(String words) {
    this.words = words;
  }

  boolean fits(SpiCall call) {
    if (call.isUnderLease()) {
      // The same call without a lease meets the other states.
      return this == USUAL;
    }
    boolean used =
        call != SpiCall.OPEN && call != SpiCall.FIRST_ACQUIRE && call != SpiCall.COMMIT_FULL;
    return switch (this) {
      case USUAL -> true;
      case NEVER_OPENED -> call == SpiCall.OPEN;
      case CONNECTIONS_CUT -> used && (!call.isOfAnElection() || call == SpiCall.CAMPAIGN);
      case RESTARTED -> used;
      case WAITING -> call.isALiveFeed();
      case RESIGNED, EXPIRED -> call.isOfAnElection() && call != SpiCall.CAMPAIGN_IN_VAIN;
      case UNKNOWN_ARRIVED, UNKNOWN_ON_ITS_WAY -> used && !call.isOfAnElection();
      // These are the two calls that can clean up after a session that has ended.
      default -> call == SpiCall.SESSION_CLOSE || call == SpiCall.ACQUIRE;
    };
  }

  boolean followsALeader() {
    return this == RESIGNED || this == EXPIRED;
  }

  boolean followsAnUnknownOutcome() {
    return compareTo(UNKNOWN_ARRIVED) >= 0;
  }

  boolean followsALargeCommit() {
    return sizeInDoubt() != BatchKind.SMALL;
  }

  /** Whether the commit of unknown outcome has yet to reach the engine. */
  boolean holdsARequest() {
    return EnumSet.of(UNKNOWN_ON_ITS_WAY, MANY_KEYS_ON_THEIR_WAY, LARGE_VALUES_ON_THEIR_WAY)
        .contains(this);
  }

  /** The size of the commit of unknown outcome. */
  BatchKind sizeInDoubt() {
    return switch (this) {
      case MANY_KEYS_ARRIVED, MANY_KEYS_ON_THEIR_WAY -> BatchKind.MANY_KEYS;
      case LARGE_VALUES_ARRIVED, LARGE_VALUES_ON_THEIR_WAY -> BatchKind.LARGE_VALUES;
      default -> BatchKind.SMALL;
    };
  }

  /**
   * Returns the state whose exchange count this one uses. States in which the call does the same
   * work share a count, because counting costs a trial.
   */
  StartState countedAs(SpiCall call) {
    if (followsALeader()) {
      return call == SpiCall.CAMPAIGN ? RESIGNED : USUAL;
    }
    boolean differs =
        this == NEVER_OPENED
            || this == WAITING
            || (followsAnUnknownOutcome() && call == SpiCall.SESSION_CLOSE);
    return differs ? this : USUAL;
  }

  @Override
  public String toString() {
    return words;
  }
}
