package io.registrar.internal.registrar.recovery;

import io.registrar.record.Records;
import java.util.Optional;

/** What a master brings to its takeover, so that it need not read all records again. */
@FunctionalInterface
public interface KnownRecords {
  KnownRecords NONE = version -> Optional.empty();

  /** The records at exactly this version, if they are in memory. Recovery verifies them. */
  Optional<Records> at(long version);

  /** Called before the storage is touched. May block. */
  default void prepare() {}
}
