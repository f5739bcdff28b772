package io.registrar.log.internal.transport;

import io.registrar.log.paxos.EnsembleId;
import java.util.Optional;

/**
 * What a member knows of its cluster even while it has no log.
 *
 * @param registry the registry's name; empty for a log that is used without a registry
 * @param remembered the ensemble that its ensemble file named at the start
 */
public record Affiliation(Optional<String> registry, Optional<EnsembleId> remembered) {
  static final Affiliation NONE = new Affiliation(Optional.empty(), Optional.empty());
}
