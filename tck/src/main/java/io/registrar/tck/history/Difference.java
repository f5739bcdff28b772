package io.registrar.tck.history;

import io.registrar.record.Digest;
import io.registrar.spi.RecordKey;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Names the key by which records differ from those that they should be. */
final class Difference {
  private Difference() {}

  /** The first key that differs, and how; in brackets, to follow a sentence. */
  static String between(Map<RecordKey, Digest> expected, Map<RecordKey, Digest> shown) {
    List<RecordKey> keys =
        Stream.concat(expected.keySet().stream(), shown.keySet().stream())
            .distinct()
            .filter(key -> !Objects.equals(expected.get(key), shown.get(key)))
            .sorted()
            .toList();
    if (keys.isEmpty()) {
      return "";
    }
    RecordKey first = keys.get(0);
    String how = shown.containsKey(first) ? "has another value" : "is missing";
    return " (key "
        + first
        + (expected.containsKey(first) ? " " + how : " should be absent")
        + (keys.size() > 1 ? ", and " + (keys.size() - 1) + " more differ)" : ")");
  }
}
