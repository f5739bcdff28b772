package io.registrar.internal.leading;

import io.registrar.internal.commit.SizeRule;
import io.registrar.record.Agent;
import io.registrar.record.Records;
import io.registrar.spi.Limits;
import io.registrar.spi.RecordKey;
import java.util.Optional;
import java.util.function.Function;

/** A new description of an agent leaves room for what later decisions add. */
record AgentSizeRule(Limits limits, boolean agentsAreBuiltIn) implements SizeRule {
  // What a decision adds to an agent's record, and to its commit: audit entries and removals.
  private static final int ROOM_IN_VALUE = 256;
  private static final int ROOM_IN_BATCH = 64 * 1024;

  @Override
  public Optional<String> objection(RecordKey key, int size, Records before, Records after) {
    long most =
        Math.min(limits.maxValueBytes() - ROOM_IN_VALUE, limits.maxBatchBytes() - ROOM_IN_BATCH);
    if (size <= most || !agentsAreBuiltIn || !key.kind().equals(Agent.TYPE.kind())) {
      return Optional.empty();
    }
    Function<Records, ?> info = in -> in.get(Agent.TYPE, key.id()).map(Agent::info);
    return info.apply(after).equals(info.apply(before))
        ? Optional.empty()
        : Optional.of(", of which an agent may fill " + most);
  }
}
