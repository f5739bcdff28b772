package io.registrar.operation;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Agent;
import io.registrar.record.AgentState;
import java.time.Instant;

/**
 * [For embedders] Marks a registered agent as unreachable. It may register again.
 *
 * <p>Refused if the agent is unknown, unreachable already, or gone.
 *
 * @param id the agent's id
 * @param since when it was declared unreachable; {@linkplain RegistryEdit#corrected corrected} if
 *     this master's clock is behind
 */
public record MarkAgentUnreachable(String id, Instant since) implements Operation<Agent> {
  @Override
  public Agent perform(RegistryEdit edit) throws Refusal {
    Agent agent = Agents.known(edit, id);
    if (agent.state() != AgentState.REGISTERED) {
      throw Agents.conflict(agent, "cannot be marked unreachable");
    }
    Agent unreachable = agent.unreachable(edit.corrected(since));
    edit.put(Agent.TYPE, unreachable);
    edit.audit("agent unreachable", Agent.TYPE, id, agent.hostname());
    return unreachable;
  }
}
