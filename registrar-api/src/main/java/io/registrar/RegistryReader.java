package io.registrar;

import io.registrar.record.Registry;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * [For embedders] Reads a whole registry without leading it, as a standby does, with the same
 * verification as recovery. It records what it has seen in the options' {@link Witness}.
 * Thread-safe.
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
   * The registry with every commit that was acknowledged before the call, by any process. Neither
   * fences nor commits; a registry that was never written is empty, at version 0.
   *
   * <p>Blocks; the fetch timeout bounds each wait for records.
   *
   * @throws StorageException if it could not be read; {@code UnavailableException} may be transient
   * @throws RecoveryException if what was read must not be served: another registry than this
   *     machine has seen, an older state of it, a damaged one, or one written by a newer release
   */
  public Registry read() throws StorageException, RecoveryException {
    return read(options.fetchTimeout());
  }

  /** As {@link #read()}, but reads only the header if the given copy is still current. */
  public Registry readAfter(Registry known) throws StorageException, RecoveryException {
    if (storage instanceof HeadLookup lookup) {
      RegistryValidation validation = RegistryValidation.of(storage, options);
      HeadLookup.Head head = lookup.readHead(options.fetchTimeout());
      if (head.version() == known.version()
          && validation
              .check(head)
              .filter(header -> header.describes(known.records()))
              .isPresent()) {
        validation.saw(head);
        return known;
      }
    }
    return read(
        options.fetchTimeout(),
        version -> Optional.of(known).filter(copy -> copy.version() == version));
  }

  /**
   * As {@link #read()}, but validates only the header and reads no record. A standby that does not
   * follow the changes calls this every second or so, to keep its witness current.
   */
  public void check() throws StorageException, RecoveryException {
    RegistryValidation validation = RegistryValidation.of(storage, options);
    HeadLookup.Head head = readHead(storage, options.fetchTimeout());
    validation.check(head);
    validation.saw(head);
  }

  static HeadLookup.Head readHead(Storage storage, Duration timeout) throws StorageException {
    if (storage instanceof HeadLookup lookup) {
      return lookup.readHead(timeout);
    }
    try (Snapshot snapshot = storage.read(timeout)) {
      return headOf(snapshot);
    }
  }

  private static HeadLookup.Head headOf(Snapshot snapshot) {
    return new HeadLookup.Head(snapshot.version(), snapshot.epoch(), snapshot.header());
  }

  /** As {@link #read()}, with the given timeout instead of the fetch timeout. */
  Registry read(Duration timeout) throws StorageException, RecoveryException {
    return read(timeout, version -> Optional.empty());
  }

  /**
   * Reads the registry unless a cached copy is current.
   *
   * @param known returns a copy at the given version or later, if there is one
   */
  Registry read(Duration timeout, LongFunction<Optional<Registry>> known)
      throws StorageException, RecoveryException {
    RegistryValidation registryValidation = RegistryValidation.of(storage, options);
    try (Snapshot snapshot = storage.read(timeout)) {
      HeadLookup.Head head = headOf(snapshot);
      Optional<Registry> copy = known.apply(head.version());
      Registry registry =
          copy.isPresent() && isValidCopy(copy.get(), snapshot, registryValidation)
              ? copy.get()
              : new Registry(
                  head.version(),
                  head.epoch(),
                  FetchedRegistry.read(snapshot, registryValidation, options).readable());
      registryValidation.saw(head);
      return registry;
    }
  }

  /** A newer copy cannot match this header, but was verified earlier and followed since. */
  private static boolean isValidCopy(
      Registry copy, Snapshot snapshot, RegistryValidation registryValidation)
      throws RecoveryException {
    if (copy.version() > snapshot.version()) {
      registryValidation.check(snapshot);
      return true;
    }
    return FetchedRegistry.known(snapshot, registryValidation, copy.records()).isPresent();
  }
}
