package io.registrar.operation;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Agent;
import java.time.Instant;

/**
 * [For embedders] Marks a registered or unreachable agent as permanently gone and releases its
 * reservations. It cannot register again under this id.
 *
 * <p>Refused if the agent is unknown, or gone already.
 *
 * @param id the agent's id
 * @param since when it was declared gone; {@linkplain RegistryEdit#corrected corrected} if this
 *     master's clock is behind
 */
public record MarkAgentGone(String id, Instant since) implements Operation<Agent> {
  @Override
  public Agent perform(RegistryEdit edit) throws Refusal {
    Agent agent = Agents.notGone(edit, id, "cannot be marked gone again");
    Agent gone = agent.gone(edit.corrected(since));
    edit.put(Agent.TYPE, gone);
    Reservations.release(edit, id);
    edit.decision("agent gone", Agent.TYPE, id, agent.hostname());
    return gone;
  }
}
