package io.registrar.server.master.metric;

import io.registrar.record.Agent;
import io.registrar.record.AgentState;
import io.registrar.record.Registry;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.Map;
import java.util.stream.Stream;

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
    return new AgentCounts(Map.of(), 0, 0).plus(registry.all(Agent.TYPE));
  }

  AgentCounts plus(Stream<Agent> agents) {
    return add(agents, 1);
  }

  AgentCounts minus(Stream<Agent> agents) {
    return add(agents, -1);
  }

  private AgentCounts add(Stream<Agent> agents, int sign) {
    Map<AgentState, Integer> states = new EnumMap<>(AgentState.class);
    states.putAll(byState);
    int nowDeactivated = deactivated;
    int nowDraining = draining;
    for (Iterator<Agent> each = agents.iterator(); each.hasNext(); ) {
      Agent agent = each.next();
      states.merge(agent.state(), sign, Integer::sum);
      nowDeactivated += agent.deactivated() ? sign : 0;
      nowDraining += agent.drain().isPresent() ? sign : 0;
    }
    states.values().removeIf(count -> count == 0);
    return new AgentCounts(states, nowDeactivated, nowDraining);
  }

  /** How many are in this state. */
  public int in(AgentState state) {
    return byState.getOrDefault(state, 0);
  }
}
