package io.registrar.operation;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Agent;

/**
 * [For embedders] Stops offering new work to a registered or unreachable agent. Its tasks keep
 * running.
 *
 * <p>Changes nothing if it is deactivated already. Refused if the agent is unknown or gone.
 *
 * @param id the agent's id
 */
public record DeactivateAgent(String id) implements Operation<Agent> {
  @Override
  public Agent perform(RegistryEdit edit) throws Refusal {
    Agent agent = Agents.notGone(edit, id, "cannot be deactivated");
    Agent inactive = agent.inactive();
    edit.put(Agent.TYPE, inactive);
    edit.decision("agent deactivated", Agent.TYPE, id, agent.hostname());
    return inactive;
  }
}
