package io.registrar.server.master.http;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.operation.MarkAgentDrained;
import io.registrar.operation.MarkAgentGone;
import io.registrar.record.Agent;
import io.registrar.record.Drain;
import java.time.Instant;

/**
 * Marks a draining agent as drained and, if the drain requested it, as gone, in one step. Combines
 * {@link MarkAgentDrained} and {@link MarkAgentGone}.
 *
 * <p>Refused if the agent is unknown, gone or not draining.
 *
 * @param id the agent's id
 * @param now the time at which it is gone
 */
record FinishDrain(String id, Instant now) implements Operation<Agent> {
  @Override
  public Agent perform(RegistryEdit edit) throws Refusal {
    Agent drained = new MarkAgentDrained(id).perform(edit);
    return drained.drain().filter(Drain::markGone).isPresent()
        ? new MarkAgentGone(id, now).perform(edit)
        : drained;
  }
}
