package io.registrar.internal.commit;

import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import java.util.Optional;

/** Keeps some records smaller than the storage allows. */
public interface SizeRule {
  /**
   * If a record of this size is too large, the end of the refusal that names the storage's limit.
   */
  Optional<String> objection(RecordKey key, int size, Records before, Records after);
}
