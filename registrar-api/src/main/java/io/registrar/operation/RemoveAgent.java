package io.registrar.operation;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Agent;
import io.registrar.record.AgentState;

/**
 * [For embedders] Removes a registered agent and its reservations. It may be admitted again.
 *
 * <p>Refused if the agent is unknown, unreachable or gone: the records of those are pruned, by age
 * and number.
 *
 * @param id the agent's id
 */
public record RemoveAgent(String id) implements Operation<Agent> {
  /**
   * The removal that an agent may ask for itself. Also refused if it is deactivated or has a drain,
   * because it could register again as an active agent.
   */
  public static Operation<Agent> byItself(String id) {
    return edit -> {
      Agent agent = Agents.known(edit, id);
      if (agent.deactivated()) {
        throw Agents.conflict(agent, "deactivated, so only an operator can remove it");
      }
      return new RemoveAgent(id).perform(edit);
    };
  }

  @Override
  public Agent perform(RegistryEdit edit) throws Refusal {
    Agent agent = Agents.known(edit, id);
    if (agent.state() != AgentState.REGISTERED) {
      throw Agents.conflict(agent, "cannot be removed");
    }
    edit.remove(Agent.TYPE, id);
    Reservations.release(edit, id);
    edit.audit("agent removed", Agent.TYPE, id, agent.hostname());
    return agent;
  }
}
