package io.registrar.log.internal.runtime.loop;

import io.registrar.log.internal.consensus.step.RandomSource;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.internal.runtime.offline.EnsembleMemory;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.internal.transport.PeerNetwork;
import java.time.Duration;

/**
 * The dependencies of a {@link ReplicaLoop}.
 *
 * @param config the replica's id, members, limits, and timeouts in ticks
 * @param tick the duration of a tick
 * @param store the record store; closed by the loop
 * @param memory the metadata kept outside the store
 * @param network the transport; started and closed by the loop
 * @param entropy the source of randomness
 * @param directory watches the store's directory
 */
public record ReplicaSetup(
    ReplicaConfig config,
    Duration tick,
    RecordStore store,
    EnsembleMemory memory,
    PeerNetwork network,
    RandomSource entropy,
    DirectoryWatch directory) {
  public ReplicaSetup(
      ReplicaConfig config,
      Duration tick,
      RecordStore store,
      EnsembleMemory memory,
      PeerNetwork network,
      RandomSource entropy) {
    this(config, tick, store, memory, network, entropy, new DirectoryWatch(store));
  }
}
