package io.registrar.internal;

import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;

/**
 * Where a registry is stored.
 *
 * @param provider the kind of storage
 * @param settings what to open in it
 */
public record StorageLocation(StorageProvider provider, StorageSettings settings) {
  /** A source of a storage that can tell operators where it is. */
  public interface Source {
    StorageLocation location();
  }
}
