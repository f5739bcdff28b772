package io.registrar.tck.history;

import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.Limits;
import io.registrar.spi.RecordKey;
import java.util.Random;

/**
 * [Internal] The sizes of an {@link ObservedRegistry}'s batches. Batches of one kind write the same
 * keys with different bytes, so that a part of one that lands among another's shows.
 */
public enum BatchKind {
  /** A few puts and a delete, at both ends and in the middle of the keys' order. */
  SMALL,
  /** More records than a usual page or statement holds. */
  MANY_KEYS,
  /** Values that a backend may have to split, or send ahead. */
  LARGE_VALUES,
  /** As many bytes as the limits allow, which may be more than the buffers of a socket hold. */
  FULL;

  private static final int KEYS = 1_200;
  private static final int LARGEST_BATCH = 2 << 20;

  /** An upper bound on the bytes that one key adds to a batch. */
  private static final int KEY_BYTES = 100;

  /**
   * Like a {@link NumberedBatch}, it names itself in the header and leaves a marker.
   *
   * @param seed determines all other changes
   */
  Batch batch(int op, int seed, long base, Limits limits) {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    Batch.Builder batch = Batch.of(Header.of(NumberedBatch.text(op)));
    batch.put(new RecordKey("data", "k" + seed % 3), bytes(random, 20));
    batch.delete(new RecordKey("data", "k" + (seed + 1) % 3));
    if (this == LARGE_VALUES) {
      int third = (int) Math.min(LARGEST_BATCH, limits.maxBatchBytes() - 4_096) / 3;
      for (int i = 0; i < 3; i++) {
        batch.put(fill(i), bytes(random, Math.min(third, limits.maxValueBytes())));
      }
    } else if (this == FULL) {
      long left = limits.maxBatchBytes() - 4_096;
      for (int i = 0; i < limits.maxBatchKeys() - 3 && left > KEY_BYTES; i++) {
        int size = (int) Math.min(left - KEY_BYTES, limits.maxValueBytes());
        batch.put(fill(i), bytes(random, size));
        left -= KEY_BYTES + size;
      }
    } else if (this == MANY_KEYS) {
      for (int i = 0; i < KEYS; i++) {
        batch.put(fill(i), bytes(random, 100));
      }
    } else {
      batch.put(fill(random.nextInt(KEYS)), bytes(random, 20));
      RecordKey recurring = new RecordKey("data", "recurring");
      if (seed % 3 == 0) {
        batch.delete(recurring);
      } else {
        batch.put(recurring, NumberedBatch.text(seed / 6 % 2));
      }
    }
    return batch.put(NumberedBatch.marker(op), NumberedBatch.text(base)).build();
  }

  private static RecordKey fill(int number) {
    return new RecordKey("fill", "k" + number);
  }

  private static byte[] bytes(Random random, int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }
}
