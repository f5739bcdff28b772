package io.registrar.record;

import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * [Internal] The changes of one commit of a conversion.
 *
 * @hidden
 */
public final class ConversionCommit {
  private final Map<RecordKey, @Nullable RecordEntry> changes = new LinkedHashMap<>();
  private long bytes;

  ConversionCommit() {}

  /** Where a record is kept once it is set aside. A parked one goes by the key of its place. */
  public static RecordKey placeAside(Records stored, RecordKey key) {
    return SetAside.keyOf(placeOf(stored, key), stored.bytes(key).orElseThrow());
  }

  private static RecordKey placeOf(Records stored, RecordKey key) {
    return MigrationMark.isParked(key.kind()) ? MigrationMark.in(stored).place(key) : key;
  }

  /** Sets a record aside, with its stamp. */
  public static ConversionCommit settingAside(Records stored, RecordKey key, FormerValues former) {
    RecordKey aside = placeAside(stored, key);
    ConversionCommit commit = new ConversionCommit();
    commit.remove(key);
    commit.put(RecordEntry.of(new StoredRecord(aside, stored.bytes(key).orElseThrow())));
    // A parked record is converted, wherever the cursor is.
    Records marked =
        MigrationMark.isParked(key.kind())
            ? stored.with(MigrationMark.TYPE, MigrationMark.in(stored).pastAll())
            : stored;
    RecordEntry stamp = KeptForm.stamped(marked, key, aside).find(KeptForm.keyOf(aside));
    if (former.wouldBeAmbiguous(placeOf(stored, key), marked, aside)) {
      if (stored.find(KeptForm.keyOf(aside)) != null) {
        commit.remove(KeptForm.keyOf(aside));
      }
    } else if (stamp != null) {
      commit.put(stamp);
    }
    return commit;
  }

  public Collection<RecordKey> keys() {
    return changes.keySet();
  }

  public Records after(Records before) {
    Records after = before;
    for (Map.Entry<RecordKey, @Nullable RecordEntry> change : changes.entrySet()) {
      RecordEntry entry = change.getValue();
      after = entry == null ? after.without(change.getKey()) : after.with(entry);
    }
    return after;
  }

  long bytes() {
    return bytes;
  }

  void remove(RecordKey key) {
    changes.put(key, null);
    bytes += StoredRecord.countedBytes(key);
  }

  void put(RecordEntry entry) {
    changes.put(entry.key(), entry);
    bytes += StoredRecord.countedBytes(entry.key()) + entry.bytes().length;
  }

  void add(ConversionCommit later) {
    changes.putAll(later.changes);
    bytes += later.bytes;
  }
}
