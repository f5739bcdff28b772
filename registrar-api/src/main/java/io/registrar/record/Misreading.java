package io.registrar.record;

import io.registrar.internal.LostFields;
import io.registrar.internal.ThrottledLog;
import io.registrar.spi.RecordKey;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** Warns of a stored value that its field's type cannot hold, such as 0.5 in an {@code int}. */
final class Misreading {
  private static final ThrottledLog LOG =
      new ThrottledLog(LoggerFactory.getLogger(Misreading.class), Duration.ofHours(1));

  private Misreading() {}

  /** Decodes a stored record. Each field of a kind gets at most one warning an hour. */
  static <V> V decode(RecordType<V> type, RecordKey key, byte[] bytes) {
    Set<String> fields = LostFields.begin();
    V value = type.decode(bytes);
    if (!fields.isEmpty()) { // spares every other read an iterator
      for (String field : List.copyOf(fields)) {
        LOG.warn(
            key.kind() + "/" + field,
            "the record {} is read with a loss, because its field {} cannot hold what is stored, or is named otherwise there; use the type that wrote it, or correct the record with 'registrar put'; SnapshotCheck.misread() lists all such records",
            key,
            field);
      }
    }
    return value;
  }
}
