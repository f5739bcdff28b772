package io.registrar;

import io.registrar.record.Registry;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Reads a registry without leading it, as a standby does: whole, and verified as a recovery
 * verifies it. Thread-safe.
 */
public final class RegistryReader {
  private final Storage storage;
  private final RegistrarOptions options;

  /**
   * @param storage where the registry is; it stays open
   * @param options those that this master would lead with
   */
  public RegistryReader(Storage storage, RegistrarOptions options) {
    this.storage = storage;
    this.options = options;
  }

  /**
   * The registry with every commit that was acknowledged before the call, by any process. Fences
   * nobody, and writes nothing; a registry that was never written is empty, at version 0.
   *
   * <p>Blocks for at most the fetch timeout, as long as the records keep coming.
   *
   * @throws StorageException if it could not be read; {@code UnavailableException} may pass
   * @throws RecoveryException if what was read must not be served: another registry than this
   *     machine has seen, an older state of it, a damaged one, or one of a newer program
   */
  public Registry read() throws StorageException, RecoveryException {
    return read(options.fetchTimeout());
  }

  /**
   * As {@link #read()}, but of the storage only the head is read if nothing was committed since
   * this copy was.
   */
  public Registry readAfter(Registry known) throws StorageException, RecoveryException {
    return read(
        options.fetchTimeout(),
        version -> Optional.of(known).filter(copy -> copy.version() == version));
  }

  /** As {@link #read()}, within another time than the fetch timeout. */
  Registry read(Duration timeout) throws StorageException, RecoveryException {
    return read(timeout, version -> Optional.empty());
  }

  /**
   * The same.
   *
   * @param known gives a copy of this version or a later one, if there is any
   */
  Registry read(Duration timeout, LongFunction<Optional<Registry>> known)
      throws StorageException, RecoveryException {
    RegistryValidation registryValidation = RegistryValidation.of(storage, options);
    try (Snapshot snapshot = storage.read(timeout)) {
      Optional<Registry> copy = known.apply(snapshot.version());
      if (copy.isPresent() && isBelieved(copy.get(), snapshot, registryValidation)) {
        return copy.get();
      }
      FetchedRegistry fetched = FetchedRegistry.read(snapshot, registryValidation, options);
      return new Registry(snapshot.version(), snapshot.epoch(), fetched.readable());
    }
  }

  /** A later copy has been read before, and was followed since: this header is not its own. */
  private static boolean isBelieved(
      Registry copy, Snapshot snapshot, RegistryValidation registryValidation)
      throws RecoveryException {
    if (copy.version() > snapshot.version()) {
      registryValidation.check(snapshot);
      return true;
    }
    return FetchedRegistry.known(snapshot, registryValidation, copy.records()).isPresent();
  }
}
