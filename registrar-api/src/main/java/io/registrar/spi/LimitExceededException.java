package io.registrar.spi;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * [For backend authors] A value or a batch is over one of the storage's {@link Limits}; nothing was
 * written, and the session remains usable (rule 1.3).
 */
public final class LimitExceededException extends StorageException {
  private static final long serialVersionUID = 1L;

  private final String limitName;
  private final long limit;
  private final long size;
  private final transient @Nullable RecordKey key;

  /**
   * @param limitName the component of {@link Limits} that was exceeded
   * @param limit the maximum allowed
   * @param size the requested size
   * @param key the offending record, if a single one is the cause
   */
  public LimitExceededException(String limitName, long limit, long size, @Nullable RecordKey key) {
    this(limitName, limit, size, key, "");
  }

  /**
   * Reports a limit that is temporarily lower than declared.
   *
   * @param limitName the affected component of {@link Limits}
   * @param limit the current maximum
   * @param size the requested size
   * @param key the offending record, if a single one is the cause
   * @param why the reason and the remedy; appended to the message
   */
  public LimitExceededException(
      String limitName, long limit, long size, @Nullable RecordKey key, String why) {
    super(
        (key == null ? "the batch" : "the record " + key)
            + " is over the storage's limit: "
            + limitName
            + " is "
            + limit
            + ", and this is "
            + size
            + (why.isEmpty() ? "" : ": " + why),
        null);
    this.limitName = limitName;
    this.limit = limit;
    this.size = size;
    this.key = key;
  }

  static LimitExceededException value(StoredRecord put, int limit) {
    return new LimitExceededException("maxValueBytes", limit, put.value().length, put.key());
  }

  static LimitExceededException batchKeys(Batch batch, int limit) {
    return new LimitExceededException("maxBatchKeys", limit, batch.keys(), null);
  }

  static LimitExceededException batchBytes(Batch batch, long limit) {
    return new LimitExceededException("maxBatchBytes", limit, batch.countedBytes(), null);
  }

  /** The component of {@link Limits} that was exceeded. */
  public String limitName() {
    return limitName;
  }

  /** The maximum allowed. */
  public long limit() {
    return limit;
  }

  /** The requested size. */
  public long size() {
    return size;
  }

  /** The offending record, if a single one is the cause. */
  public Optional<RecordKey> key() {
    return Optional.ofNullable(key);
  }
}
