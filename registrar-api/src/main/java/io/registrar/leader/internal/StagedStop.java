package io.registrar.leader.internal;

/** For our own integration that turns requests away itself, before its elector stands down. */
public interface StagedStop {
  /**
   * From now on, the term still commits, grants holds and runs its tasks, but expires no record and
   * marks no agent.
   */
  void spareTheSilent();
}
