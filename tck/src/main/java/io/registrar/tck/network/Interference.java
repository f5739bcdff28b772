package io.registrar.tck.network;

import java.util.EnumSet;

/**
 * A concurrent event that happens while the call is paused at its fault, or after the call. A held
 * request is delivered after the event. In election trials, acquiring means campaigning.
 */
enum Interference {
  NOTHING("nothing"),
  HOLDER_COMMITS("the session that was acquired before commits"),
  RIVAL_ACQUIRES("another acquires"),
  RIVAL_COMMITS("another session acquires, and commits the same version"),
  MANY_COMMITS("another session acquires, and commits many times"),
  FORGETS("another session commits, and the engine forgets the earlier versions"),
  FORGETS_THEN_COMMITS(
      "another session commits, the engine forgets the earlier versions, and that session commits again"),
  CLOSED("the storage is closed"),
  VISIT("another storage is opened, read and closed"),
  ENGINE_RESTARTS("the engine is killed and started again"),
  THEN_RIVAL_ACQUIRES("after the call, another acquires"),
  THEN_RIVAL_COMMITS("after the call, another session acquires and commits"),
  THEN_GOES_ON("after the call, its caller tries again"),
  THEN_VISIT("after the call, another storage is opened, read and closed");

  private final String words;

  Interference(String words) {
    this.words = words;
  }

  boolean followsTheCall() {
    return compareTo(THEN_RIVAL_ACQUIRES) >= 0;
  }

  boolean visits() {
    return this == VISIT || this == THEN_VISIT;
  }

  boolean forgets() {
    return this == FORGETS || this == FORGETS_THEN_COMMITS;
  }

  boolean commits() {
    return EnumSet.of(
            HOLDER_COMMITS,
            RIVAL_COMMITS,
            MANY_COMMITS,
            FORGETS,
            FORGETS_THEN_COMMITS,
            THEN_RIVAL_COMMITS)
        .contains(this);
  }

  boolean acquiresDuringTheCall() {
    return EnumSet.range(RIVAL_ACQUIRES, FORGETS_THEN_COMMITS).contains(this);
  }

  @Override
  public String toString() {
    return words;
  }
}
