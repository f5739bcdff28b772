package io.registrar.leader;

import io.registrar.internal.elector.storage.NamedStorage;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageProvider;
import java.nio.file.Path;
import java.util.Map;

/**
 * [For embedders] Opens the storage that the masters share: {@link #named}, or {@code () ->
 * provider.open(settings, timeout)}. Called again for each reopen, after the previous storage has
 * been closed.
 */
@FunctionalInterface
public interface StorageSource {
  /**
   * Opens it; blocks for a bounded time.
   *
   * @throws StorageException as {@link io.registrar.spi.StorageProvider#open}
   * @throws IllegalArgumentException if the settings cannot be used
   */
  Storage open() throws StorageException;

  /**
   * Whether a registry may be there already; see {@link StorageProvider#mayHoldRegistry}. Only then
   * is it opened by a master whose registry was last seen in another storage.
   *
   * @return false by default
   */
  default boolean mayHoldRegistry() {
    return false;
  }

  /**
   * Refuses to be the target of a move; see {@link StorageProvider#checkTarget}. Accepts by
   * default.
   *
   * @throws IncompatibleException with the steps to take instead
   */
  default void checkTarget() throws IncompatibleException {}

  /** As {@link #named(String, RegistryName, Path, Map)}, for {@link RegistryName#DEFAULT}. */
  static StorageSource named(String name, Path workDirectory, Map<String, String> options) {
    return named(name, RegistryName.DEFAULT, workDirectory, options);
  }

  /**
   * The storage of this name among those on the class path; opening times out after a minute, or
   * after the fetch timeout of the elector that starts on it.
   *
   * @param name such as {@code replicated_log}
   * @param registry which of the storage's registries
   * @param workDirectory where a storage on this machine's disk keeps its files; opening creates it
   * @param options unparsed values by option name, such as {@code log_replica_id} or {@code
   *     log-replica-id}
   * @throws IllegalArgumentException if there is no such storage, or no such option, or one is
   *     given in two spellings, or a value is malformed; the message lists the valid choices
   */
  static StorageSource named(
      String name, RegistryName registry, Path workDirectory, Map<String, String> options) {
    return NamedStorage.of(name, registry, workDirectory, options, OptionSpelling.KEYS);
  }
}
