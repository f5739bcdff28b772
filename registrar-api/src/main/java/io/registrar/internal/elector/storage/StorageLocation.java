package io.registrar.internal.elector.storage;

import io.registrar.internal.base.backend.DoubtfulValue;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.util.Optional;

/**
 * Where a registry is stored.
 *
 * @param provider the kind of storage
 * @param settings what to open in it
 */
public record StorageLocation(StorageProvider provider, StorageSettings settings) {
  /** Where a source says that its storage is, if it says so. */
  public static Optional<StorageLocation> of(Object source) {
    return source instanceof Source known ? Optional.of(known.location()) : Optional.empty();
  }

  /** What looks wrong in the settings, if anything does. */
  public Optional<String> doubt() {
    return provider.options().stream()
        .flatMap(option -> settings.find(option).stream())
        .filter(DoubtfulValue.class::isInstance)
        .flatMap(value -> ((DoubtfulValue) value).doubt().stream())
        .findFirst();
  }

  /** A source of a storage that can tell operators where it is. */
  public interface Source {
    StorageLocation location();
  }
}
