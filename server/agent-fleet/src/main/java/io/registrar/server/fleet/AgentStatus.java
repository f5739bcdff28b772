package io.registrar.server.fleet;

/**
 * An agent's state at the master.
 *
 * @param presence whether it is absent, registered or unreachable
 * @param generation the version of its last reported details, from 0
 */
record AgentStatus(Presence presence, int generation) {
  /** The initial state. */
  static final AgentStatus NEVER_SEEN = new AgentStatus(Presence.ABSENT, 0);

  /** The state of the agent's record. */
  enum Presence {
    ABSENT,
    REGISTERED,
    UNREACHABLE
  }

  @Override
  public String toString() {
    return presence == Presence.ABSENT ? "ABSENT" : presence + " in generation " + generation;
  }
}
