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
