package io.registrar.internal.registrar.edit;

import io.registrar.record.FormerValues;
import io.registrar.record.Records;
import io.registrar.record.SetAside;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.Optional;

/** Finds the bytes that an operation takes back. */
final class ReturningValue {
  private static final String NONE = "no record of this type and id was set aside";

  private ReturningValue() {}

  /**
   * The value in the present form of this kind. Empty for a spare copy: taking one back would fail
   * if its record still exists, or revive a record that has since been removed.
   *
   * @throws IllegalArgumentException if there is no such value, or it gives no record of that kind
   */
  static Optional<byte[]> of(Records records, RecordKey aside, String kind, FormerValues former) {
    byte[] found = records.bytes(aside).orElseThrow(() -> new IllegalArgumentException(NONE));
    if (SpareCopy.isId(aside.id())) {
      return Optional.empty();
    }
    Optional<StoredRecord> converted = former.takenBackAs(kind, records, aside);
    if (converted.isEmpty() && !SetAside.kindOf(aside).equals(kind)) {
      throw new IllegalArgumentException(NONE);
    }
    return Optional.of(converted.map(StoredRecord::value).orElse(found));
  }
}
