package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Assertions;

/**
 * What a registry holds at a version. Two are equal if every byte and the label are; the epoch is
 * not part of it, because it changes without a commit. Immutable, if its arrays are not modified.
 */
record RegistryContents(long version, Header header, SortedMap<RecordKey, StoredRecord> records) {
  static final RegistryContents EMPTY = new RegistryContents(0, Header.EMPTY, new TreeMap<>());
  private static final int SHOWN = 5;
  private static final int LEAST_PAGE = 10;
  private static final int SHOWN_OF_A_KEY = 80;

  /** Reads a snapshot to its end, and closes it. */
  static RegistryContents drain(Snapshot snapshot) throws StorageException {
    return drain(snapshot, new TreeMap<>());
  }

  /** Reads the rest of a snapshot of which these records have been read. */
  static RegistryContents drain(Snapshot snapshot, SortedMap<RecordKey, StoredRecord> records)
      throws StorageException {
    try (snapshot) {
      for (Optional<StoredRecord> next = snapshot.next();
          next.isPresent();
          next = snapshot.next()) {
        take(next.get(), records);
      }
      return new RegistryContents(snapshot.version(), snapshot.header(), records);
    }
  }

  static void take(StoredRecord next, Map<RecordKey, StoredRecord> into) {
    if (into.put(next.key(), next) != null) {
      throw new RepeatedKey(next);
    }
  }

  /** A snapshot gave two records with one key. */
  static final class RepeatedKey extends AssertionError {
    private static final long serialVersionUID = 1L;

    RepeatedKey(StoredRecord second) {
      super("a snapshot gave the record " + shown(second) + " twice: do its pages overlap?");
    }
  }

  /** The state after this batch became this version. */
  RegistryContents after(Batch batch, long newVersion) {
    SortedMap<RecordKey, StoredRecord> changed = new TreeMap<>(records);
    batch.deletes().forEach(changed::remove);
    batch
        .puts()
        .forEach(put -> changed.put(put.key(), new StoredRecord(put.key(), put.value().clone())));
    return new RegistryContents(newVersion, batch.header(), changed);
  }

  /** Commits the batch, and returns the state that must follow. */
  RegistryContents afterCommitting(StorageSession session, Batch batch) throws StorageException {
    return after(batch, RegistryUnderTest.commit(session, batch));
  }

  /** Fails unless this is exactly the expected state; names the first records that differ. */
  void mustBe(RegistryContents expected, String when) {
    if (version == expected.version
        && header.equals(expected.header)
        && List.copyOf(records.values()).equals(List.copyOf(expected.records.values()))) {
      return;
    }
    List<String> differences = new ArrayList<>();
    if (version != expected.version) {
      differences.add("version " + version + " instead of " + expected.version);
    }
    if (!header.equals(expected.header)) {
      differences.add("another header (" + header + " instead of " + expected.header + ")");
    }
    TreeSet<RecordKey> keys = new TreeSet<>(records.keySet());
    keys.addAll(expected.records.keySet());
    for (RecordKey key : keys) {
      difference(key, expected).ifPresent(differences::add);
    }
    Assertions.fail(
        when
            + ": "
            + differences.size()
            + " differences in "
            + records.size()
            + " records: "
            + String.join("; ", differences.subList(0, Math.min(SHOWN, differences.size())))
            + gap(expected));
  }

  /** Describes where the missing records begin, which helps to recognize a pagination bug. */
  private String gap(RegistryContents expected) {
    long whole = expected.records.keySet().stream().takeWhile(records::containsKey).count();
    return version != expected.version || whole < LEAST_PAGE || whole == expected.records.size()
        ? ""
        : ". The first gap follows " + whole + " records: if a page ends there, see rule 4.2";
  }

  private Optional<String> difference(RecordKey key, RegistryContents expected) {
    StoredRecord actual = records.get(key);
    StoredRecord wanted = expected.records.get(key);
    if (wanted == null) {
      return Optional.ofNullable(actual).map(more -> "unexpected " + shown(more));
    } else if (actual == null) {
      return Optional.of("missing " + shown(wanted));
    } else if (actual.equals(wanted)) {
      return Optional.empty();
    } else {
      return Optional.of(
          "other bytes in " + shown(actual) + ", expected " + wanted.value().length + " bytes");
    }
  }

  /** Formats a record for a message, shortening a long key to its start, end and length. */
  static String shown(StoredRecord record) {
    String key = record.key().toString();
    String cut =
        key.length() <= SHOWN_OF_A_KEY
            ? key
            : key.substring(0, SHOWN_OF_A_KEY / 2)
                + "[...]"
                + key.substring(key.length() - SHOWN_OF_A_KEY / 4)
                + " (an id of "
                + record.key().idBytes()
                + " bytes)";
    return cut + " (" + record.value().length + " bytes)";
  }
}
