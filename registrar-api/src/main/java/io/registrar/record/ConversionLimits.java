package io.registrar.record;

import io.registrar.internal.records.failure.DecodingFailure;
import io.registrar.spi.Limits;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.List;
import java.util.Locale;

/**
 * What one record may become. Its results take its place in one commit. A view and a plan apply the
 * same limits, so a standby finds out what its takeover would.
 *
 * @param resultBytes what a commit has left beside the header and the {@link MigrationMark}
 */
record ConversionLimits(int valueBytes, long resultBytes) {
  /** While the storage is not known. */
  static final ConversionLimits ANY_SIZE = new ConversionLimits(Integer.MAX_VALUE, Long.MAX_VALUE);

  private static final int RESULTS = Limits.LEAST_BATCH_KEYS / 2;

  /** For the header, and the mark without its kinds. */
  private static final int MARK_BYTES = 8 << 10;

  /** A result may be parked under a longer kind than its own. */
  private static final int PARKING_BYTES = 24;

  static ConversionLimits of(Limits storage, Conversion conversion) {
    long kinds =
        conversion.sources(0, conversion.newest).stream()
            .mapToLong(kind -> kind.length() + "\"\",".length())
            .sum();
    return new ConversionLimits(
        storage.maxValueBytes(), storage.maxBatchBytes() - MARK_BYTES - kinds);
  }

  /**
   * @throws DecodingFailure if the storage cannot take these results
   */
  void check(RecordKey former, List<RecordEntry> results) {
    if (results.size() > RESULTS) {
      throw failure(
          "the migrations make %,d records of it, and one may become at most %,d",
          results.size(), RESULTS);
    }
    long bytes = StoredRecord.countedBytes(former);
    for (RecordEntry result : results) {
      int size = result.bytes().length;
      if (size > valueBytes) {
        throw failure(
            "the migrations make it too large: %,d bytes, and the storage takes %,d",
            size, valueBytes);
      }
      bytes += StoredRecord.countedBytes(result.key()) + PARKING_BYTES + size;
    }
    if (bytes > resultBytes) {
      throw failure(
          "the migrations make it too large: %,d bytes in all, and one commit takes %,d",
          bytes, resultBytes);
    }
  }

  private static DecodingFailure failure(String words, long found, long limit) {
    return Conversion.failure(String.format(Locale.ROOT, words, found, limit));
  }
}
