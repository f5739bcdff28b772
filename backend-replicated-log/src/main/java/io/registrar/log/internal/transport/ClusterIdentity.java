package io.registrar.log.internal.transport;

import io.registrar.log.paxos.EnsembleId;
import java.util.Optional;

/**
 * What a member knows of its cluster even while it has no log.
 *
 * @param registry the registry's name; empty for a log that is used without a registry
 * @param remembered the ensemble that its ensemble file named at the start
 */
public record ClusterIdentity(Optional<String> registry, Optional<EnsembleId> remembered) {
  static final ClusterIdentity NONE = new ClusterIdentity(Optional.empty(), Optional.empty());
}
