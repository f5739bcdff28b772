package io.registrar.spi;

/**
 * [For backend authors] A batch size within the {@link Limits}.
 *
 * @param bytes as {@link Batch#countedBytes()} counts them; 1 or more
 * @param keys 1 or more
 */
public record BatchSize(long bytes, int keys) {
  /**
   * @throws IllegalArgumentException if either is less than 1
   */
  public BatchSize {
    if (bytes < 1 || keys < 1) {
      throw new IllegalArgumentException(
          "a batch size must be at least 1 byte and 1 key; got " + bytes + " and " + keys);
    }
  }

  /** The size of the largest batch that some limits allow. */
  public static BatchSize largest(Limits limits) {
    return new BatchSize(limits.maxBatchBytes(), limits.maxBatchKeys());
  }
}
