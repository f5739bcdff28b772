package io.registrar.internal.registrar.header;

import io.registrar.record.Digest;
import io.registrar.spi.StoredRecord;

/**
 * The fingerprint of a set of records: sets with equal count and digest are equal.
 *
 * @param records the number of records
 * @param digest their digest
 */
public record CountAndDigest(long records, Digest digest) {
  public static final CountAndDigest NONE = new CountAndDigest(0, Digest.EMPTY);

  public CountAndDigest with(StoredRecord record) {
    return new CountAndDigest(records + 1, digest.plus(Digest.of(record.key(), record.value())));
  }
}
