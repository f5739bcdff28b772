package io.registrar.tck.history;

import io.registrar.record.Digest;
import io.registrar.spi.RecordKey;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The digest of the value that each record was last seen with. A history reads the same records
 * thousands of times, and hashing them each time would take a third of its CPU time. Thread-safe.
 */
final class KnownDigests {
  /** Histories use a few hundred names; more are not kept. */
  private static final int MOST = 10_000;

  private record Known(byte[] value, Digest digest) {}

  private final Map<RecordKey, Known> known = new ConcurrentHashMap<>();

  /** The same as {@link Digest#of}. The value is copied: a storage may change what it gave out. */
  Digest of(RecordKey key, byte[] value) {
    Known last = known.get(key);
    if (last != null && Arrays.equals(last.value(), value)) {
      return last.digest();
    }
    Digest digest = Digest.of(key, value);
    if (last != null || known.size() < MOST) {
      known.put(key, new Known(value.clone(), digest));
    }
    return digest;
  }
}
