package io.registrar.cli.repair;

import io.registrar.spi.RecordKey;
import java.util.Set;

/** The records that a put-back concerns, by the kinds and ids that they have in the registry. */
record PutBackSelection(Set<String> kinds, String prefix) {
  boolean includes(RecordKey key) {
    return kinds.contains(key.kind()) && key.id().startsWith(prefix);
  }
}
