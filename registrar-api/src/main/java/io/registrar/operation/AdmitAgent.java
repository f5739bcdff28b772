package io.registrar.operation;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import java.util.Optional;

/**
 * [For embedders] Admits an agent that is not in the registry.
 *
 * <p>Refused if the id is known in any state: an agent is registered, unreachable or gone, never
 * two of these.
 *
 * @param id the agent's id
 * @param info the details reported by the agent
 */
public record AdmitAgent(String id, AgentInfo info) implements Operation<Agent> {
  @Override
  public Agent perform(RegistryEdit edit) throws Refusal {
    Optional<Agent> known = edit.get(Agent.TYPE, id);
    if (known.isPresent()) {
      throw Agents.conflict(known.get(), "cannot be admitted");
    }
    Agent admitted = Agent.registered(id, info);
    edit.put(Agent.TYPE, admitted);
    return admitted;
  }
}
