package io.registrar.operation;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Agent;
import io.registrar.record.Drain;
import java.time.Duration;
import java.util.Optional;

/**
 * [For embedders] Starts draining a registered or unreachable agent: it gets no new work, and its
 * tasks should end.
 *
 * <p>Refused if the agent is unknown or gone.
 *
 * @param id the agent's id
 * @param maxGracePeriod how long each task may take to end; absent to use the task's own grace
 *     period
 * @param then the action to take once the agent is drained
 */
public record DrainAgent(String id, Optional<Duration> maxGracePeriod, Then then)
    implements Operation<Agent> {
  /** The action to take once an agent is drained. */
  public enum Then {
    /** It stays, deactivated, until it is reactivated. */
    KEEP,
    /** It is marked gone. */
    MARK_GONE
  }

  @Override
  public Agent perform(RegistryEdit edit) throws Refusal {
    Agent agent = Agents.notGone(edit, id, "cannot be drained");
    Agent draining = agent.draining(drain());
    edit.put(Agent.TYPE, draining);
    edit.decision("agent draining", Agent.TYPE, id, agent.hostname());
    return draining;
  }

  private Drain drain() throws Refusal {
    try {
      return new Drain(Drain.State.DRAINING, maxGracePeriod, then == Then.MARK_GONE);
    } catch (IllegalArgumentException e) {
      throw new Refusal(Refusal.Cause.INVALID, String.valueOf(e.getMessage()));
    }
  }
}
