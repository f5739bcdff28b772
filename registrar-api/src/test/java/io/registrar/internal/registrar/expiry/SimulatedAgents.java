package io.registrar.internal.registrar.expiry;

import io.registrar.Ages;
import io.registrar.Operation;
import io.registrar.failover.Pruning;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.operation.AdmitAgent;
import io.registrar.operation.MarkAgentGone;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.AuditEntry;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Marks agents as gone, which is a decision, and prunes them. Both go by {@link Ages}. */
final class SimulatedAgents {
  static final Set<String> KINDS = Set.of(Agent.TYPE.kind(), AuditEntry.DECISION.kind());
  private static final AgentInfo INFO = new AgentInfo("host", 1, Map.of(), Map.of());

  private final Random random;
  private final Timeline time;
  private final Duration kept;
  private int agents;

  SimulatedAgents(Random random, Timeline time) {
    this.random = random;
    this.time = time;
    kept = Duration.ofSeconds(random.nextLong(5, 25));
  }

  /** The retention of agents and of decisions. */
  Duration kept() {
    return kept;
  }

  void start(SimulatedWriter writer, Ages ages, Clock wall) {
    Pruning pruning = new Pruning(kept);
    time.repeat(
        () -> random.nextLong(6_000),
        () -> {
          String id = "a" + agents++;
          Operation<Agent> mark =
              edit -> {
                new AdmitAgent(id, INFO).perform(edit);
                return new MarkAgentGone(id, wall.instant()).perform(edit);
              };
          writer.submit(DraftOperation.of(mark));
        });
    time.repeat(
        () -> 1_000,
        () ->
            pruning
                .choose(writer.records(), ages, wall.instant())
                .ifPresent(choice -> writer.submit(DraftOperation.of(choice))));
  }
}
