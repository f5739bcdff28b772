package io.registrar.example.master.http;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.operation.MarkAgentReachable;
import io.registrar.record.Agent;

/**
 * Marks an unreachable agent reachable with its stored description, without a re-registration.
 * Delegates to {@link MarkAgentReachable}.
 *
 * <p>Refused if the agent is unknown or gone.
 *
 * @param id the agent's id
 */
record ReturnAgent(String id) implements Operation<Agent> {
  @Override
  public Agent perform(RegistryEdit edit) throws Refusal {
    Agent known =
        edit.get(Agent.TYPE, id)
            .orElseThrow(
                () ->
                    new Refusal(
                        Refusal.Cause.UNKNOWN,
                        "the agent '" + id + "' is not in the registry; it must register first"));
    return new MarkAgentReachable(id, known.info()).perform(edit);
  }
}
