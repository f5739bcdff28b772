package io.registrar.server.master.metric;

import io.registrar.record.Agent;
import io.registrar.record.Registry;
import io.registrar.spi.RecordKey;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts agents by updating the previous count with those that changed. Thread-safe. */
@Singleton
public final class AgentCensus {
  /** A changed agent is looked up and decoded twice, which costs about as much as counting four. */
  private static final int COST_OF_A_CHANGE = 4;

  // Soft, because it may be the last reference to the registry of an earlier term.
  private volatile SoftReference<@Nullable Counted> last = new SoftReference<>(null);

  @Inject
  AgentCensus() {}

  /** How many agents there are. */
  public AgentCounts of(Registry registry) {
    Counted known = last.get();
    AgentCounts counts = known == null ? AgentCounts.of(registry) : known.updatedTo(registry);
    last = new SoftReference<>(new Counted(registry, counts));
    return counts;
  }

  private record Counted(Registry registry, AgentCounts counts) {
    AgentCounts updatedTo(Registry now) {
      List<String> changed = new ArrayList<>();
      int limit = now.count(Agent.TYPE) / COST_OF_A_CHANGE;
      for (Iterator<RecordKey> keys = now.records().differences(registry.records());
          keys.hasNext(); ) {
        RecordKey key = keys.next();
        if (key.kind().equals(Agent.TYPE.kind())) {
          changed.add(key.id());
          if (changed.size() > limit) {
            return AgentCounts.of(now);
          }
        }
      }
      return counts.minus(agents(registry, changed)).plus(agents(now, changed));
    }
  }

  private static Stream<Agent> agents(Registry registry, List<String> ids) {
    return ids.stream().flatMap(id -> registry.get(Agent.TYPE, id).stream());
  }
}
