package io.registrar.failover;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.operation.MarkAgentUnreachable;
import io.registrar.record.Agent;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/**
 * Marks an agent unreachable unless it has re-registered or has a registration pending. The record
 * alone cannot show this: a registration just before may have left it unchanged, and its outcome
 * may not have been delivered yet.
 *
 * <p>Refused like {@link MarkAgentUnreachable}.
 *
 * @param id the agent's id
 * @param since when it was declared unreachable
 * @param stillMissing whether it has no completed or pending registration; called on the writer
 *     thread
 */
record MarkMissingAgent(String id, Instant since, BooleanSupplier stillMissing)
    implements Operation<Agent> {
  @Override
  public Agent perform(RegistryEdit edit) throws Refusal {
    return stillMissing.getAsBoolean()
        ? new MarkAgentUnreachable(id, since).perform(edit)
        : edit.get(Agent.TYPE, id)
            .orElseThrow(
                () ->
                    new Refusal(
                        Refusal.Cause.UNKNOWN, "the agent '" + id + "' is not in the registry"));
  }
}
