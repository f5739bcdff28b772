package io.registrar;

import io.registrar.record.Digest;
import io.registrar.spi.StoredRecord;

/**
 * So many records, with this digest: two sets of records with the same tally are the same.
 *
 * @param records how many there are
 * @param digest the digest of all of them
 */
record CountAndDigest(long records, Digest digest) {
  static final CountAndDigest NONE = new CountAndDigest(0, Digest.EMPTY);

  CountAndDigest with(StoredRecord record) {
    return new CountAndDigest(records + 1, digest.plus(Digest.of(record.key(), record.value())));
  }
}
