package io.registrar;

import io.registrar.record.Records;
import io.registrar.record.RecordsLoader;
import io.registrar.record.SetAside;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.util.List;
import java.util.Optional;

/**
 * A registry as a storage had it, verified.
 *
 * @param header what the header says
 * @param carried what later headers carry over from the stored one
 * @param records all records
 * @param unread those of them that this program cannot read, and may set aside
 */
record FetchedRegistry(
    RegistryHeader header, Header carried, Records records, List<RecordKey> unread) {
  /**
   * Reads a snapshot to its end, and compares what it holds with its header.
   *
   * @throws RecoveryException if this program may not lead that registry, or it is damaged
   */
  static FetchedRegistry read(
      Snapshot snapshot, RegistryValidation registryValidation, RegistrarOptions options)
      throws StorageException, RecoveryException {
    Optional<RegistryHeader> found = registryValidation.check(snapshot);
    RecordsLoader loader = new RecordsLoader(options.types(), options.setAside());
    for (Optional<StoredRecord> next = SharedArrays.next(snapshot);
        next.isPresent();
        next = SharedArrays.next(snapshot)) {
      loader.add(next.get());
    }
    Records records = finish(loader);
    RegistryHeader header = found.orElseGet(() -> RegistryHeader.founding(options.newestLevel()));
    registryValidation.checkContent(header, records);
    return new FetchedRegistry(
        header, RegistryHeader.carried(snapshot.header()), records, loader.unread());
  }

  /** The records as this program can read them: without those that it sets aside. */
  Records readable() {
    Records readable = records;
    for (RecordKey key : unread) {
      byte[] value = readable.bytes(key).orElseThrow();
      readable = readable.withMoved(key, SetAside.keyOf(key, value));
    }
    return readable;
  }

  /**
   * Takes records that are known already, if they are those that the snapshot's header speaks of;
   * nothing of it is read.
   *
   * @throws RecoveryException if this program may not lead that registry
   */
  static Optional<FetchedRegistry> known(
      Snapshot snapshot, RegistryValidation registryValidation, Records records)
      throws RecoveryException {
    return registryValidation
        .check(snapshot)
        .filter(header -> header.describes(records))
        .map(
            header ->
                new FetchedRegistry(
                    header, RegistryHeader.carried(snapshot.header()), records, List.of()));
  }

  private static Records finish(RecordsLoader loader) throws RecoveryException {
    try {
      return loader.finish();
    } catch (IllegalArgumentException e) {
      throw new RecoveryException(
          "the registry holds what this program cannot read: "
              + e.getMessage()
              + "; use the program that wrote it, or set aside what this one can do without, by"
              + " RegistrarOptions.Builder.setAside: it is kept as it is, and nothing reads it",
          e);
    }
  }
}
