package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.Limits;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.Locale;
import java.util.SplittableRandom;

/** The shapes in which a batch reaches a storage's limits. Each has the largest header. */
enum FullBatch {
  /** Few records, each as large as a value may be, under the longest keys. */
  LARGEST_VALUES,
  /** As many keys as may be, with values that use up the remaining bytes. */
  MOST_KEYS,
  /** Nearly all bytes are in kinds and ids, which engines index, escape and repeat. */
  LONGEST_KEYS;

  /** A lock for rules with such batches: side by side, they would use up each other's timeouts. */
  static final String ONE_AT_A_TIME = "io.registrar.tck.FullBatch";

  private static final String LONGEST_KIND = "k".repeat(RecordKey.MAX_KIND_LENGTH);

  /** Characters of one to four bytes, and those that SQL, JSON and paths escape. */
  private static final int[] ALPHABET =
      "abcdefghXYZ0189'\"\\/% \t\u00e9\u4e16\ud83d\ude00".codePoints().toArray();

  /**
   * Builds a batch of puts that reaches the byte limit, as far as the key and value limits allow.
   */
  Batch within(Limits limits) {
    int overhead = StoredRecord.countedBytes(key(0));
    long fitting = limits.maxBatchBytes() / overhead;
    long wanted =
        this == LARGEST_VALUES
            ? 1 + limits.maxBatchBytes() / ((long) overhead + limits.maxValueBytes())
            : fitting;
    int keys = (int) Math.min(limits.maxBatchKeys(), Math.min(wanted, fitting));
    long left = limits.maxBatchBytes() - (long) keys * overhead;
    Batch.Builder batch = Batch.of(Header.of(Samples.bytes(Header.MAX_BYTES, ordinal())));
    for (int n = 0; n < keys; n++) {
      long share = this == LARGEST_VALUES ? left : left / (keys - n);
      int size = (int) Math.min(share, limits.maxValueBytes());
      batch.put(key(n), Samples.bytes(size, n));
      left -= size;
    }
    return batch.build();
  }

  /** Deletes what a batch has put. */
  static Batch undoing(Batch puts) {
    Batch.Builder batch = Batch.of(Samples.HEADER);
    puts.puts().forEach(put -> batch.delete(put.key()));
    return batch.build();
  }

  /** All keys of a shape have the same length. */
  private RecordKey key(int n) {
    String number = Long.toString(1L << 32 | n, Character.MAX_RADIX);
    if (this == MOST_KEYS) {
      return new RecordKey("k", number);
    }
    // Random, so that an engine's compression does not shorten it.
    SplittableRandom random = new SplittableRandom(n);
    StringBuilder id = new StringBuilder(number);
    int left = RecordKey.MAX_ID_BYTES - number.length();
    while (left >= 4) {
      int next = ALPHABET[random.nextInt(ALPHABET.length)];
      id.appendCodePoint(next);
      left -= next < 0x80 ? 1 : next < 0x800 ? 2 : next < 0x10000 ? 3 : 4;
    }
    return new RecordKey(LONGEST_KIND, id + "x".repeat(left));
  }

  @Override
  public String toString() {
    return "a full batch of the " + name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
