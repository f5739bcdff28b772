package io.registrar.record;

import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/** Converts stored records to entries, decoding those of known kinds. Thread-safe. */
final class EntryDecoder {
  private final Map<String, RecordType<?>> types = new HashMap<>();

  private final Executor watched;

  /**
   * @param watched runs each call of an embedder's codec, at once and on the calling thread
   */
  EntryDecoder(Collection<RecordType<?>> types, Executor watched) {
    this.watched = watched;
    types.forEach(type -> this.types.put(type.kind(), type));
  }

  /**
   * The record's array is kept.
   *
   * @throws IllegalArgumentException if it cannot be decoded; the message names it
   * @throws DecodingError if an error other than a full heap has stopped the decoding
   */
  RecordEntry decode(StoredRecord record) {
    RecordType<?> type = types.get(record.key().kind());
    // Records of a kind share one kind string. A key that already has it is reused, as the storage
    // may share it.
    RecordKey key = record.key();
    String kind = type == null ? key.kind().intern() : type.kind();
    boolean sharesKind = key.kind() == kind;
    RecordEntry entry =
        RecordEntry.of(
            sharesKind ? record : new StoredRecord(new RecordKey(kind, key.id()), record.value()));
    if (type != null) {
      requireValue(entry, type);
    }
    return entry;
  }

  private void requireValue(RecordEntry entry, RecordType<?> type) {
    try {
      if (type.codec() instanceof JsonCodec<?> json && json.isBuiltIn()) {
        Records.valueOf(entry, type);
      } else {
        watched.execute(() -> Records.valueOf(entry, type));
      }
    } catch (IllegalArgumentException e) {
      Error error = DecodingError.behind(e);
      if (error != null) {
        throw DecodingError.of(entry.key(), error);
      }
      throw e;
    } catch (Error e) {
      throw DecodingError.of(entry.key(), e);
    }
  }
}
