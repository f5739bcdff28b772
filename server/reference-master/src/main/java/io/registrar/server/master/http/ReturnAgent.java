package io.registrar.server.master.http;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.operation.MarkAgentReachable;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;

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
    String host = MachineNames.strip(known.hostname());
    AgentInfo info = new AgentInfo(host, known.port(), known.attributes(), known.resources());
    return DownMachines.unlessDown(id, host, new MarkAgentReachable(id, info)).perform(edit);
  }
}
