package io.registrar.leader.internal;

/** For our own integration that turns requests away itself, before its elector stands down. */
public interface StagedStop {
  /** From now on, the term still commits and grants holds, but punishes nobody's silence. */
  void spareTheSilent();
}
