package io.registrar.example.master.metric;

import io.registrar.record.Agent;
import io.registrar.record.AgentState;
import io.registrar.record.Registry;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.Map;

/**
 * How many agents there are, at one version.
 *
 * @param byState omits states with no agents
 * @param deactivated how many are offered no new work
 * @param draining how many are draining or drained
 */
public record AgentCounts(Map<AgentState, Integer> byState, int deactivated, int draining) {
  /** Counts in a single pass, because the registry may be large. */
  public static AgentCounts of(Registry registry) {
    Map<AgentState, Integer> byState = new EnumMap<>(AgentState.class);
    int deactivated = 0;
    int draining = 0;
    for (Iterator<Agent> agents = registry.all(Agent.TYPE).iterator(); agents.hasNext(); ) {
      Agent agent = agents.next();
      byState.merge(agent.state(), 1, Integer::sum);
      deactivated += agent.deactivated() ? 1 : 0;
      draining += agent.drain().isPresent() ? 1 : 0;
    }
    return new AgentCounts(byState, deactivated, draining);
  }

  /** How many are in this state. */
  public int in(AgentState state) {
    return byState.getOrDefault(state, 0);
  }
}
