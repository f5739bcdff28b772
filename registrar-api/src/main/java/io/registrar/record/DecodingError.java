package io.registrar.record;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.records.failure.UnreadableRecordsException;
import io.registrar.spi.RecordKey;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An {@link Error} has stopped the decoding of stored records. The cause may lie outside their
 * bytes, as with a small stack or a missing class, so they do not count as unreadable.
 */
final class DecodingError extends Error {
  private static final long serialVersionUID = 1L;

  /** A chain of causes can be a circle. */
  private static final int MAX_CAUSES = 32;

  DecodingError(Collection<RecordKey> keys, @Nullable Throwable cause) {
    super(
        cause
            + " while decoding "
            + (keys.size() == 1 ? "the record " : keys.size() + " records: ")
            + UnreadableRecordsException.some(keys)
            + "; mend the cause in the program, or name such a record in the option setAside to"
            + " lead without it",
        cause);
  }

  /**
   * The error that has caused a failure to decode, or null. Jackson wraps whatever a constructor
   * throws. A failed assertion is left out, because it is a verdict on the value.
   */
  static @Nullable Error behind(RuntimeException failure) {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
      if (cause instanceof Error error && !(error instanceof AssertionError)) {
        return error;
      }
      cause = cause.getCause();
    }
    return null;
  }

  /** What to throw for an error in decoding this record. A full heap keeps its class. */
  static Error of(RecordKey key, Error error) {
    if (!(error instanceof OutOfMemoryError)) {
      return new DecodingError(List.of(key), error);
    }
    Error named =
        new OutOfMemoryError(Causes.message(error) + ", while decoding the record " + key);
    named.initCause(error);
    return named;
  }
}
