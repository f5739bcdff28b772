package io.registrar.leader.internal;

/** For our own integration that turns requests away itself, before its elector stands down. */
public interface StagedStop {
  /**
   * Leaves the election, and waits for the holds on the lead, which {@code standDown} then does not
   * do again. From its return on, the term still commits, but punishes nobody's silence.
   */
  void awaitHolds();
}
