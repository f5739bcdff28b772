package io.registrar.failover;

import io.registrar.Ages;
import io.registrar.operation.PruneAgents;
import io.registrar.record.Records;
import io.registrar.record.Registry;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Chooses the agents to prune as {@link AgentFailover} does during one term. */
public final class Pruning {
  private final FailoverOptions options;
  private Map<Instant, Instant> futureStamps = Map.of();

  public Pruning(Duration maxAge) {
    options =
        new FailoverOptions(maxAge, RemovalShare.ALL, Optional.empty(), maxAge, maxAge, 1 << 20);
  }

  public Optional<PruneAgents> choose(Records records, Ages ages, Instant local) {
    PruneChoice agents =
        new PruneChoice(new Registry(1, 1, records), options, ages.corrected(local), futureStamps);
    futureStamps = agents.firstSeen();
    return agents.by(ages);
  }
}
