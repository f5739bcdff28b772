package io.registrar.internal.registrar.recovery;

import io.registrar.internal.base.backend.DamageAdvice;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.records.failure.UnreadableRecordsException;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.HangGuard;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.internal.registrar.witness.Unreadable;
import io.registrar.record.Records;
import io.registrar.record.RecordsLoader;
import io.registrar.record.SetAside;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A registry that was read from a storage and verified.
 *
 * @param header the decoded header
 * @param unknownFields the stored header, if it has unknown fields to preserve
 * @param records all records
 * @param unread the keys of undecodable records that may be set aside
 */
record FetchedRegistry(
    RegistryHeader header, Header unknownFields, Records records, List<RecordKey> unread) {
  /**
   * Reads a whole snapshot and verifies its records against its header.
   *
   * @throws UnfitRegistryException if this program may not lead that registry, or it is damaged
   */
  static FetchedRegistry read(
      Snapshot snapshot, RegistryValidation registryValidation, RegistrarSetup setup)
      throws StorageException, UnfitRegistryException {
    Duration timeout = setup.options().fetchTimeout();
    return read(
        snapshot,
        () -> setup.calls().make(CallSite.STORAGE, timeout, () -> SharedArrays.next(snapshot)),
        registryValidation,
        setup);
  }

  /** As above, with the call that yields the snapshot's next record. */
  static FetchedRegistry read(
      Snapshot snapshot,
      HangGuard.Call<Optional<StoredRecord>, StorageException> nextRecord,
      RegistryValidation registryValidation,
      RegistrarSetup setup)
      throws StorageException, UnfitRegistryException {
    Optional<RegistryHeader> found = registryValidation.check(snapshot);
    int migrated = found.map(header -> header.migrated().done()).orElse(0);
    RecordsLoader loader =
        new RecordsLoader(
            setup.migrator().decodable(setup.types(), migrated),
            setup.options().setAside(),
            setup.decoding());
    for (Optional<StoredRecord> next = nextRecord.make();
        next.isPresent();
        next = nextRecord.make()) {
      loader.add(next.get());
    }
    Records records = finish(loader, snapshot.version());
    RegistryHeader header = found.orElseGet(registryValidation::founding);
    registryValidation.checkContent(header, records);
    return new FetchedRegistry(
        header, RegistryHeader.unknownFields(snapshot.header()), records, loader.unread());
  }

  /** The records, with the undecodable ones set aside. */
  Records readable() {
    Records readable = records;
    for (RecordKey key : unread) {
      byte[] value = readable.bytes(key).orElseThrow();
      readable = readable.withMoved(key, SetAside.keyOf(key, value));
    }
    return readable;
  }

  /**
   * Uses cached records if they match the snapshot's header, without reading the snapshot's
   * records.
   *
   * @throws UnfitRegistryException if this program may not lead that registry
   */
  static Optional<FetchedRegistry> known(
      Snapshot snapshot, RegistryValidation registryValidation, Records records)
      throws UnfitRegistryException {
    return registryValidation
        .check(snapshot)
        .filter(header -> header.describes(records))
        .map(
            header ->
                new FetchedRegistry(
                    header, RegistryHeader.unknownFields(snapshot.header()), records, List.of()));
  }

  private static Records finish(RecordsLoader loader, long version) throws UnfitRegistryException {
    try {
      return loader.finish();
    } catch (UnreadableRecordsException e) {
      throw Unreadable.refusal(e, version);
    } catch (IllegalArgumentException e) {
      throw new UnfitRegistryException(DamageAdvice.backup(Causes.message(e)), e);
    }
  }
}
