package io.registrar.internal.records.failure;

import io.registrar.spi.RecordKey;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * [Internal] Records of a known kind cannot be decoded. The message names them.
 *
 * @hidden
 */
public final class UnreadableRecordsException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;
  private static final int NAMED = 10;

  private final transient List<RecordKey> keys;

  /**
   * @param keys the keys of the unreadable records
   * @param first the error for one of them, which names it
   */
  public UnreadableRecordsException(Collection<RecordKey> keys, IllegalArgumentException first) {
    super(message(keys, first), first);
    this.keys = keys.stream().sorted().toList();
  }

  /** The keys of all unreadable records, sorted. */
  public List<RecordKey> keys() {
    return keys;
  }

  private static String message(Collection<RecordKey> keys, IllegalArgumentException first) {
    if (keys.size() == 1) {
      return String.valueOf(first.getMessage());
    }
    return first.getMessage()
        + "; in all "
        + keys.size()
        + " records cannot be read: "
        + some(keys);
  }

  /** The first few keys, for a message. */
  public static String some(Collection<RecordKey> keys) {
    return keys.stream()
        .sorted()
        .limit(NAMED)
        .map(RecordKey::toString)
        .collect(Collectors.joining(", ", "", keys.size() > NAMED ? ", ..." : ""));
  }
}
