package io.registrar.spi;

import java.util.Objects;

/**
 * [For backend authors] A key and the bytes stored under it.
 *
 * <p>The array is not copied (rule 1.4). A storage that receives one must copy it, or not access it
 * after the call returns. An array returned by a storage belongs to the caller. An empty value is a
 * value, not an absent one.
 *
 * @param key which record
 * @param value its bytes, 0 to {@link Limits#maxValueBytes()}
 */
@SuppressWarnings("ArrayRecordComponent")
public record StoredRecord(RecordKey key, byte[] value) {
  /** The bytes counted per key in addition to its kind, id and value (rule 2.4). */
  static final int OVERHEAD_BYTES = 64;

  public StoredRecord {
    Objects.requireNonNull(key, "key");
    Objects.requireNonNull(value, "value");
  }

  /** This record's size in a batch: kind + id + value + 64 bytes (rule 2.4). */
  public int countedBytes() {
    return countedBytes(key) + value.length;
  }

  /** A deletion's size in a batch: kind + id + 64 bytes (rule 2.4). */
  public static int countedBytes(RecordKey key) {
    return key.kind().length() + key.idBytes() + OVERHEAD_BYTES;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof StoredRecord that
        && key.equals(that.key)
        && java.util.Arrays.equals(value, that.value);
  }

  @Override
  public int hashCode() {
    return 31 * key.hashCode() + java.util.Arrays.hashCode(value);
  }

  @Override
  public String toString() {
    return key + " (" + value.length + " bytes)";
  }
}
