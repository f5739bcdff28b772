package io.registrar.internal.registrar.watch;

import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import io.registrar.watch.Watch.Change;
import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * The records that a watch is about, and the form of their values.
 *
 * @param differences the selected keys on which two sets of records differ
 */
public record WatchedRecords<V>(
    Predicate<RecordKey> includes,
    BiFunction<Records, Records, Iterator<RecordKey>> differences,
    BiFunction<Records, RecordKey, Optional<V>> value) {
  /** The records of every kind, as they are stored. */
  public static final WatchedRecords<byte[]> ALL =
      new WatchedRecords<>(key -> true, Records::differences, Records::bytes);

  public static <V> WatchedRecords<V> of(RecordType<V> type) {
    Objects.requireNonNull(type, "type");
    return new WatchedRecords<>(
        key -> key.kind().equals(type.kind()),
        (after, before) -> after.differences(before, type.kind()),
        (records, key) -> records.get(type, key.id()));
  }

  /** Decodes lazily, so that a first update does not hold a second copy of the registry. */
  List<Change<V>> changes(List<RecordKey> keys, Records before, Records after) {
    return new AbstractList<>() {
      @Override
      public Change<V> get(int index) {
        RecordKey key = keys.get(index);
        return new Change<>(key, value.apply(before, key), value.apply(after, key));
      }

      @Override
      public int size() {
        return keys.size();
      }
    };
  }
}
