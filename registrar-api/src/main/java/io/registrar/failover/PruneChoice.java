package io.registrar.failover;

import io.registrar.Ages;
import io.registrar.operation.PruneAgents;
import io.registrar.record.Agent;
import io.registrar.record.AgentState;
import io.registrar.record.Registry;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Selects agents to prune: the oldest beyond the maximum count, and all beyond the maximum age. */
final class PruneChoice {
  private final List<Agent> candidates;
  private final FailoverOptions options;

  /** Reads the agents once, since each read decodes them. */
  PruneChoice(Registry registry, FailoverOptions options) {
    this.candidates =
        registry
            .all(Agent.TYPE)
            .filter(agent -> agent.state() != AgentState.REGISTERED)
            .sorted(Comparator.comparing(agent -> agent.since().orElse(Instant.EPOCH)))
            .toList();
    this.options = options;
  }

  /** The pruning operation, if any agent qualifies by these ages. */
  Optional<PruneAgents> by(Ages ages) {
    Set<String> unreachable = choose(AgentState.UNREACHABLE, ages);
    Set<String> gone = choose(AgentState.GONE, ages);
    return unreachable.isEmpty() && gone.isEmpty()
        ? Optional.empty()
        : Optional.of(new PruneAgents(unreachable, gone));
  }

  private Set<String> choose(AgentState state, Ages ages) {
    List<Agent> oldestFirst = candidates.stream().filter(agent -> agent.state() == state).toList();
    Instant cutoff = ages.oldBefore(options.maxAge());
    Set<String> chosen = new HashSet<>();
    for (int i = 0; i < oldestFirst.size(); i++) {
      boolean surplus = oldestFirst.size() - i > options.maxCount();
      boolean old = oldestFirst.get(i).since().orElse(Instant.EPOCH).isBefore(cutoff);
      if (surplus || old) {
        chosen.add(oldestFirst.get(i).id());
      }
    }
    return chosen;
  }
}
