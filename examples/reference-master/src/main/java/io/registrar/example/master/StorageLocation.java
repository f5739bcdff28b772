package io.registrar.example.master;

import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;

/**
 * Where a registry is stored.
 *
 * @param provider the kind of storage
 * @param settings what to open in it
 */
public record StorageLocation(StorageProvider provider, StorageSettings settings) {}
