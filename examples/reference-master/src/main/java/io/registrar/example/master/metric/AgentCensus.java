package io.registrar.example.master.metric;

import io.registrar.record.Digest;
import io.registrar.record.Registry;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import org.jspecify.annotations.Nullable;

/** Counts agents, and caches the result until the registry changes. Thread-safe. */
@Singleton
public final class AgentCensus {
  private volatile @Nullable Counted last;

  @Inject
  AgentCensus() {}

  /** How many agents there are. */
  public AgentCounts of(Registry registry) {
    Counted known = last;
    if (known == null || !known.digest.equals(registry.digest())) {
      known = new Counted(registry.digest(), AgentCounts.of(registry));
      last = known;
    }
    return known.counts;
  }

  /** Keyed by digest, so that the cache does not retain an old registry. */
  private record Counted(Digest digest, AgentCounts counts) {}
}
