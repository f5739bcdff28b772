package io.registrar.operation;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.AgentState;
import java.util.Optional;

/**
 * [For embedders] Readmits an unreachable agent with its current details. An unknown agent, whose
 * record may have been pruned, is admitted; a registered one is unchanged.
 *
 * <p>Refused if the agent is gone, or would return on a machine that is down for maintenance.
 *
 * @param id the agent's id
 * @param info the details now reported by the agent
 */
public record MarkAgentReachable(String id, AgentInfo info) implements Operation<Agent> {
  @Override
  public Agent perform(RegistryEdit edit) throws Refusal {
    Optional<Agent> known = edit.get(Agent.TYPE, id);
    if (known.isPresent() && known.get().state() == AgentState.GONE) {
      throw Agents.gone(known.get());
    }
    if (known.isPresent() && known.get().state() == AgentState.REGISTERED) {
      return known.get();
    }
    Machines.requireUp(edit, info.hostname());
    Agent back =
        known.map(agent -> agent.reachable().with(info)).orElse(Agent.registered(id, info));
    edit.put(Agent.TYPE, back);
    if (known.isPresent()) {
      edit.audit("agent reachable", Agent.TYPE, id, back.hostname());
    }
    return back;
  }
}
