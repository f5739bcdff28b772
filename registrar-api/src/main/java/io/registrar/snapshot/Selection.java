package io.registrar.snapshot;

import io.registrar.spi.RecordKey;
import java.util.Optional;

/**
 * [For embedders] A filter on a registry's records.
 *
 * @param kind the kind to select; empty for every kind
 * @param id the id to select; empty for every id
 */
public record Selection(Optional<String> kind, Optional<String> id) {
  /** Selects every record. */
  public static final Selection ALL = new Selection(Optional.empty(), Optional.empty());

  /**
   * @throws IllegalArgumentException if no record can have such a kind or id
   */
  public Selection {
    kind.ifPresent(RecordKey::requireKind);
    id.ifPresent(RecordKey::requireId);
  }

  /** Whether this record is selected. */
  public boolean includes(RecordKey key) {
    return kind.filter(asked -> !asked.equals(key.kind())).isEmpty()
        && id.filter(asked -> !asked.equals(key.id())).isEmpty();
  }
}
