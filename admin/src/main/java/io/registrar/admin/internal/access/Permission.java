package io.registrar.admin.internal.access;

import io.registrar.internal.tools.login.Role;
import java.util.function.Supplier;

/** The permission that a route requires. */
public enum Permission {
  /** Public routes, such as health checks and leader discovery. */
  NONE(Role.READER, Agents.NONE),
  /** To read records. */
  READ(Role.READER, Agents.NONE),
  /** To read one agent's record. */
  READ_AGENT(Role.READER, Agents.ITSELF),
  /** To register an agent. */
  REGISTER(Role.OPERATOR, Agents.ITSELF),
  /** To remove an agent, or mark it unreachable or drained. */
  CHANGE_AGENT(Role.OPERATOR, Agents.ITSELF),
  /** To change any record. */
  CHANGE(Role.OPERATOR, Agents.NONE),
  /** To change the registry's members and formats. */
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
   * Whether the identity has this permission.
   *
   * @param agent supplies the id of the agent concerned, or an empty string
   */
  public boolean isGrantedTo(Identity who, Supplier<String> agent) {
    return this == NONE
        || who.role().isAtLeast(role)
        || who.role() == Role.AGENT && agents == Agents.ITSELF && who.name().equals(agent.get());
  }

  /** Describes the required role for an error message. */
  String requiredRole() {
    String one =
        switch (role) {
          case AGENT -> "an agent";
          case READER -> "a reader";
          case OPERATOR -> "an operator";
          case ADMINISTRATOR -> "an administrator";
        };
    return agents == Agents.ITSELF ? one + ", or the agent itself" : one;
  }
}
