package io.registrar.leader.internal;

/**
 * What our Spring Boot starter and lock provider need of an elector, beyond its promised methods.
 */
public interface StarterHooks {
  /**
   * From now on, the term still commits, grants holds and runs its tasks, but expires no record and
   * marks no agent.
   */
  void markEnding();

  boolean neverLeads();

  /** Whether the caller is a listener of the current term, for whom standing down does not wait. */
  boolean isCalledByListener();
}
