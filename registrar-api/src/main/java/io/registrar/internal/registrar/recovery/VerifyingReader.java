package io.registrar.internal.registrar.recovery;

import io.registrar.RegistrarOptions;
import io.registrar.internal.records.failure.UnreadableRecordsException;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.HangGuard;
import io.registrar.internal.registrar.header.HeaderLineage;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.header.StoredRegistry;
import io.registrar.internal.registrar.watch.LatestRegistry;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.internal.registrar.witness.Unreadable;
import io.registrar.record.Records;
import io.registrar.record.Registry;
import io.registrar.spi.Capability;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Header;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Reads a registry without leading it, with the same checks as recovery. What it sees goes to the
 * witness and to this master's latest state. Thread-safe.
 */
public final class VerifyingReader {
  private final Storage storage;
  private final RegistrarSetup setup;
  private final RegistrarOptions options;

  public VerifyingReader(Storage storage, RegistrarSetup setup) {
    this.storage = storage;
    this.setup = setup;
    this.options = setup.options();
    setup.convertFor(storage);
  }

  /**
   * Validates the header alone.
   *
   * @return why the witness cannot be written; empty if it can
   */
  public Optional<String> check() throws StorageException, UnfitRegistryException {
    LatestRegistry.Mark mark = setup.latest().mark();
    RegistryValidation validation = RegistryValidation.of(storage, setup);
    HeadLookup.Head head =
        calling(backgroundTimeout(), () -> StoredRegistry.head(storage, backgroundTimeout()));
    Optional<RegistryHeader> header = validation.check(head);
    setup.latest().readHead(mark, head.version(), records -> describes(header, records));
    return validation.sawAndRehearsed(head);
  }

  /** Short for a replica, whose reads wait for a quorum and delay the closing of its storage. */
  public Duration backgroundTimeout() {
    return storage.capabilities().contains(Capability.CHANGES)
        ? Duration.ofSeconds(1)
        : options.fetchTimeout();
  }

  /** Is told the version of a read of all records, before the first is decoded. */
  public interface Beginning {
    void at(long version) throws StorageException;
  }

  /** Reads all records, and says early which version they will have. */
  public Registry readAll(Duration timeout, Beginning beginning)
      throws StorageException, UnfitRegistryException {
    return read(timeout, version -> Optional.empty(), beginning);
  }

  /**
   * Reads the registry unless a cached copy is current.
   *
   * @param known returns a copy at the given version or later, if there is one
   */
  public Registry read(Duration timeout, LongFunction<Optional<Registry>> known)
      throws StorageException, UnfitRegistryException {
    return read(timeout, known, version -> {});
  }

  private Registry read(
      Duration timeout, LongFunction<Optional<Registry>> known, Beginning beginning)
      throws StorageException, UnfitRegistryException {
    LatestRegistry.Mark mark = setup.latest().mark();
    RegistryValidation validation = RegistryValidation.of(storage, setup);
    Optional<Found> copy = Optional.empty();
    if (storage.headLookup().isPresent()) {
      HeadLookup.Head head =
          calling(timeout, () -> storage.headLookup().orElseThrow().readHead(timeout));
      copy = validCopy(head, validation, known).map(it -> new Found(it, head.header()));
    }
    Found found =
        copy.isPresent() ? copy.get() : readSnapshot(timeout, validation, known, beginning);
    try {
      setup.latest().read(mark, found.registry(), HeaderLineage.of(found.header()));
    } catch (UnreadableRecordsException e) {
      throw Unreadable.refusal(e, found.registry().version());
    }
    return found.registry();
  }

  private <T> T calling(Duration timeout, HangGuard.Call<T, StorageException> call)
      throws StorageException {
    return setup.calls().make(CallSite.STORAGE, timeout, call);
  }

  private record Found(Registry registry, Header header) {}

  private Found readSnapshot(
      Duration timeout,
      RegistryValidation validation,
      LongFunction<Optional<Registry>> known,
      Beginning beginning)
      throws StorageException, UnfitRegistryException {
    try (Snapshot snapshot = calling(timeout, () -> storage.read(timeout))) {
      HeadLookup.Head head = StoredRegistry.head(snapshot);
      Optional<Registry> copy =
          storage.headLookup().isPresent() ? Optional.empty() : validCopy(head, validation, known);
      if (copy.isPresent()) {
        return new Found(copy.get(), head.header());
      }
      beginning.at(head.version());
      Records records = FetchedRegistry.read(snapshot, validation, setup).readable();
      validation.saw(head);
      return new Found(new Registry(head.version(), head.epoch(), records), head.header());
    }
  }

  /** A newer copy cannot match this header, but was verified against its own. */
  private static Optional<Registry> validCopy(
      HeadLookup.Head head, RegistryValidation validation, LongFunction<Optional<Registry>> known)
      throws UnfitRegistryException {
    Optional<RegistryHeader> header = validation.check(head);
    Optional<Registry> copy =
        known
            .apply(head.version())
            .filter(it -> it.version() > head.version() || describes(header, it.records()));
    if (copy.isPresent()) {
      validation.saw(head);
    }
    return copy;
  }

  private static boolean describes(Optional<RegistryHeader> header, Records records) {
    return header.map(found -> found.describes(records)).orElse(records.size() == 0);
  }
}
