package io.registrar.cli.repair;

import io.registrar.record.Digest;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The selected records of the running registry. Their values are never sent, so none is kept.
 *
 * @param tooLarge those that an undo could not send
 */
record PresentRecords(
    Map<RecordKey, Digest> digests, Set<RecordKey> tooLarge, SnapshotLineage lineage) {
  /** Closes the snapshot. */
  static PresentRecords of(Snapshot snapshot, Predicate<RecordKey> chosen) throws StorageException {
    Map<RecordKey, Digest> digests = new HashMap<>();
    Set<RecordKey> tooLarge = new HashSet<>();
    try (snapshot) {
      SnapshotLineage lineage =
          SnapshotLineage.read(
              snapshot,
              it -> {
                if (chosen.test(it.key())) {
                  byte[] value = it.value();
                  digests.put(it.key(), Digest.of(it.key(), value));
                  if (value.length > PutBackBatches.LARGEST_VALUE) {
                    tooLarge.add(it.key());
                  }
                }
              });
      return new PresentRecords(digests, tooLarge, lineage);
    }
  }
}
