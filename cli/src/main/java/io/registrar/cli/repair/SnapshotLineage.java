package io.registrar.cli.repair;

import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.record.MigrationNote;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Which registry a snapshot is of, and which migrations its records have had. */
record SnapshotLineage(RegistryHeader header, Map<Integer, MigrationNote> notes) {
  /**
   * Reads to the end, which verifies a file.
   *
   * @param each gets every record
   */
  static SnapshotLineage read(Snapshot snapshot, Consumer<StoredRecord> each)
      throws StorageException {
    RegistryHeader header = RegistryHeader.of(snapshot.header());
    header.requireKnownLevel();
    Map<Integer, MigrationNote> notes = new HashMap<>();
    for (var next = snapshot.next(); next.isPresent(); next = snapshot.next()) {
      if (next.get().key().kind().equals(MigrationNote.KIND)) {
        MigrationNote note = noteOf(next.get());
        notes.put(note.number(), note);
      }
      each.accept(next.get());
    }
    return new SnapshotLineage(header, notes);
  }

  private static MigrationNote noteOf(StoredRecord stored) throws DamagedException {
    try {
      return MigrationNote.TYPE.codec().decode(stored.value());
    } catch (IllegalArgumentException e) {
      throw new DamagedException("the record " + stored.key() + " cannot be read", e);
    }
  }

  /** The last one that all records have had. */
  int migration() {
    return header.migrated().done();
  }

  /** Empty if 2.0.0 has run that migration. A file of one kind has only the header's. */
  Optional<String> sealOf(int number) {
    return Optional.ofNullable(notes.get(number))
        .map(MigrationNote::seal)
        .or(() -> header.migrated().sealOf(number));
  }

  String wordsOf(int number) {
    MigrationNote note = notes.get(number);
    return note == null ? "one with the hash " + sealOf(number).orElse("") : note.words();
  }
}
