package io.registrar.example.master.access;

import java.util.function.Supplier;

/** What a route takes to be used. */
public enum Permission {
  /** Nothing: whether the master lives, and where the leader is. */
  NONE(Role.READER, Agents.NONE),
  /** To read records. */
  READ(Role.READER, Agents.NONE),
  /** To read one agent's record. */
  READ_AGENT(Role.READER, Agents.ITSELF),
  /** To register an agent. */
  REGISTER(Role.OPERATOR, Agents.ITSELF),
  /** To say of an agent that it leaves, or is not there for a while. */
  CHANGE_AGENT(Role.OPERATOR, Agents.ITSELF),
  /** To change any record. */
  CHANGE(Role.OPERATOR, Agents.NONE),
  /** To change who keeps the registry, and its formats. */
  ADMINISTER(Role.ADMINISTRATOR, Agents.NONE);

  private enum Agents {
    NONE,
    ITSELF
  }

  private final Role role;
  private final Agents agents;

  Permission(Role role, Agents agents) {
    this.role = role;
    this.agents = agents;
  }

  /**
   * Whether somebody has it.
   *
   * @param agent tells whom the request is about, if it is about an agent; or empty
   */
  boolean isOf(Identity who, Supplier<String> agent) {
    return this == NONE
        || who.role().isAtLeast(role)
        || who.role() == Role.AGENT && agents == Agents.ITSELF && who.name().equals(agent.get());
  }

  /** Who has it, for a sentence. */
  String holders() {
    String one =
        role == Role.READER
            ? "a reader"
            : role == Role.OPERATOR ? "an operator" : "an administrator";
    return agents == Agents.ITSELF ? one + ", or the agent itself" : one;
  }
}
