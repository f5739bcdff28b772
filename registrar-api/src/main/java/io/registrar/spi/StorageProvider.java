package io.registrar.spi;

import java.time.Duration;
import java.util.List;

/**
 * [For embedders and backend authors] A kind of storage, found by {@link java.util.ServiceLoader}
 * and chosen by name: the {@code X} of {@code --registry=X}. Has a public constructor without
 * arguments that does nothing.
 */
public interface StorageProvider {
  /** The version of the contract that this program's kit tests and its registrar speaks. */
  int CONTRACT_VERSION = 1;

  /** The name that selects this provider: {@code [a-z][a-z0-9_]*}. It must never change. */
  String name();

  /** One line for {@code --help}: where the records are stored, and the intended use. */
  String description();

  /** The {@link #CONTRACT_VERSION} that the provider was written for, as a literal number. */
  int contractVersion();

  /** Its options, in the order in which {@code --help} shows them. */
  List<StorageOption<?>> options();

  /**
   * Whether a registry may already exist at this location, judging by the settings and the local
   * disk. Must not open, create or wait for anything. A master whose registry was in another
   * storage opens this one only if the result is true, so it finds a migrated registry, but a
   * mistaken flag creates nothing.
   *
   * @return false by default
   */
  default boolean mayHoldRegistry(StorageSettings settings) {
    return false;
  }

  /**
   * Refuses settings under which a move or a restore cannot safely fill a new registry, such as
   * those that need other masters to run meanwhile. Called before the target is opened. Must not
   * open, create or wait for anything. Accepts all settings by default.
   *
   * @throws IncompatibleException with the steps to take instead
   */
  default void checkTarget(StorageSettings settings) throws IncompatibleException {}

  /**
   * Opens a registry, creating an empty one where there is none. Fences no session. A call that
   * fails or is interrupted releases every lock, thread and connection that it has taken (rule
   * 6.4).
   *
   * @param settings which registry, where, and the provider's own options
   * @param timeout the call's time limit, more than zero (rule 5.4)
   * @throws UnavailableException if the engine cannot be reached, or an interrupt ends the call
   * @throws InUseException if only one process may open it, and another has (rule 6.3)
   * @throws DamagedException if the stored bytes were found changed or lost (rule 7.1)
   * @throws IncompatibleException if the stored data has another format, or the engine's settings
   *     would break the contract (rules 7.2, 7.4)
   */
  Storage open(StorageSettings settings, Duration timeout) throws StorageException;
}
