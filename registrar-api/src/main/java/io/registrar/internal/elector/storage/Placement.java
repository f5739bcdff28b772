package io.registrar.internal.elector.storage;

import io.registrar.RegistrarOptions;
import io.registrar.Witness;
import io.registrar.spi.RegistryName;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The location of an elector's registry, and the registrar's options for it.
 *
 * @param location empty if the embedder's source does not expose it
 * @param name of the registry; where the location is known, it overrules the one given
 */
public record Placement(
    Optional<StorageLocation> location, RegistryName name, RegistrarOptions options) {
  public Placement {
    name = location.map(known -> known.settings().registry()).orElse(name);
  }

  /** The name of the storage, as far as the source or the witness tells. */
  public String storageName() {
    return location
        .map(known -> known.provider().name())
        .or(() -> options.witness().map(Witness::backend))
        .orElse("custom");
  }

  /** The work directory, as far as the source or the witness tells. */
  public Optional<Path> workDirectory() {
    return location
        .map(known -> known.settings().workDirectory())
        .or(() -> options.witness().map(witness -> witness.file().toAbsolutePath().getParent()));
  }
}
