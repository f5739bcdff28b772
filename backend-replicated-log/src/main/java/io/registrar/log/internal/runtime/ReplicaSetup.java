package io.registrar.log.internal.runtime;

import io.registrar.log.internal.consensus.step.RandomSource;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.internal.transport.PeerNetwork;
import java.time.Duration;

/**
 * What a {@link ReplicaLoop} is made of.
 *
 * @param config the replica's place, members, bounds, and lengths of time in ticks
 * @param tick how long a tick is
 * @param store where its records are kept; closed by the loop
 * @param memory what is known of the log beside the store
 * @param network how it reaches the others; started and closed by the loop
 * @param entropy where randomness comes from
 */
public record ReplicaSetup(
    ReplicaConfig config,
    Duration tick,
    RecordStore store,
    EnsembleMemory memory,
    PeerNetwork network,
    RandomSource entropy) {}
