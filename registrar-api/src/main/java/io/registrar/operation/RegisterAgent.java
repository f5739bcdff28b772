package io.registrar.operation;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.AgentState;
import java.util.Optional;

/**
 * [For embedders] Registers an agent in one atomic step: admits it if unknown, readmits it if
 * unreachable, and updates it if its details changed.
 *
 * <p>Refused if the agent is gone, its machine is down for maintenance, or it is unknown and
 * unknown agents are not accepted.
 *
 * @param id the agent's id
 * @param info the details reported by the agent
 * @param unknown the policy for unknown agents
 */
public record RegisterAgent(String id, AgentInfo info, Unknown unknown)
    implements Operation<RegisterAgent.Result> {
  /** The policy for agents that are not in the registry. */
  public enum Unknown {
    /** It is admitted. */
    ADMIT,
    /** It is refused: an operator must admit agents first, by {@link AdmitAgent}. */
    REFUSE
  }

  /** The kind of registration, by the agent's previous state. */
  public enum Welcome {
    /** The registry did not know the agent. */
    ADMITTED,
    /** The agent had been unreachable. */
    RETURNED,
    /** The agent was registered. */
    KNOWN
  }

  /**
   * @param agent the agent as it is registered now
   * @param welcome the kind of registration
   */
  public record Result(Agent agent, Welcome welcome) {}

  /** A registration that admits an agent that is unknown. */
  public RegisterAgent(String id, AgentInfo info) {
    this(id, info, Unknown.ADMIT);
  }

  @Override
  public Result perform(RegistryEdit edit) throws Refusal {
    Optional<Agent> known = edit.get(Agent.TYPE, id);
    if (known.isPresent() && known.get().state() == AgentState.GONE) {
      throw Agents.gone(known.get());
    }
    Machines.requireUp(edit, info.hostname());
    if (known.isEmpty()) {
      if (unknown == Unknown.REFUSE) {
        throw new Refusal(
            Refusal.Cause.FORBIDDEN,
            "the agent '"
                + id
                + "' is not in the registry, and only known agents may register: an operator must"
                + " admit it first");
      }
      return new Result(new AdmitAgent(id, info).perform(edit), Welcome.ADMITTED);
    }
    return known.get().state() == AgentState.REGISTERED
        ? new Result(new UpdateAgent(id, info).perform(edit), Welcome.KNOWN)
        : new Result(new MarkAgentReachable(id, info).perform(edit), Welcome.RETURNED);
  }
}
