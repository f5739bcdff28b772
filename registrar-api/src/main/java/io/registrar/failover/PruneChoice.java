package io.registrar.failover;

import io.registrar.Ages;
import io.registrar.operation.PruneAgents;
import io.registrar.record.Agent;
import io.registrar.record.AgentState;
import io.registrar.record.Registry;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Selects agents to prune: the oldest beyond the maximum count, and all beyond the maximum age. */
final class PruneChoice {
  private final List<Agent> candidates;
  private final FailoverOptions options;
  private final Map<Instant, Instant> firstSeen = new HashMap<>();

  /**
   * Reads the agents once, since each read decodes them. A stamp in the future counts from when it
   * was first seen, or its agent would outlast all that are marked after it.
   *
   * @param seenBefore the previous choice's {@link #firstSeen}
   */
  PruneChoice(
      Registry registry, FailoverOptions options, Instant now, Map<Instant, Instant> seenBefore) {
    List<Agent> marked =
        registry.all(Agent.TYPE).filter(agent -> agent.state() != AgentState.REGISTERED).toList();
    marked.stream()
        .map(PruneChoice::stamp)
        .filter(now::isBefore)
        .forEach(stamp -> firstSeen.put(stamp, seenBefore.getOrDefault(stamp, now)));
    this.candidates =
        marked.stream()
            .sorted(Comparator.comparing(this::since).thenComparing(PruneChoice::stamp))
            .toList();
    this.options = options;
  }

  Map<Instant, Instant> firstSeen() {
    return firstSeen;
  }

  private static Instant stamp(Agent agent) {
    return agent.since().orElse(Instant.EPOCH);
  }

  private Instant since(Agent agent) {
    return firstSeen.getOrDefault(stamp(agent), stamp(agent));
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
      boolean old = since(oldestFirst.get(i)).isBefore(cutoff);
      if (surplus || old) {
        chosen.add(oldestFirst.get(i).id());
      }
    }
    return chosen;
  }
}
