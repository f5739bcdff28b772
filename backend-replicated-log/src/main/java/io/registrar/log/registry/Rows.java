package io.registrar.log.registry;

import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A row is a record as an entry's payload holds it: kind, id and value, each after its length (1, 2
 * and 4 bytes). A key alone is the beginning of its row. Replicas keep records in this form, so
 * applying an entry and writing a snapshot only copy bytes.
 */
final class Rows {
  private static final int LENGTHS = 1 + Short.BYTES + Integer.BYTES;
  private static final int COUNTED_FOR_A_KEY = 64;

  private Rows() {}

  /** How many bytes at the beginning of a row are its key. */
  static int keyLength(byte[] row) {
    int idAt = 1 + (row[0] & 0xff);
    return idAt + Short.BYTES + ((row[idAt] & 0xff) << 8 | row[idAt + 1] & 0xff);
  }

  /** What the record counts for in a batch (rule 2.4). */
  static long countedBytes(byte[] row) {
    return (long) row.length - LENGTHS + COUNTED_FOR_A_KEY;
  }

  static void write(RecordKey key, ByteBuffer out) {
    byte[] id = key.id().getBytes(StandardCharsets.UTF_8);
    out.put((byte) key.kind().length()).put(key.kind().getBytes(StandardCharsets.US_ASCII));
    out.putShort((short) id.length).put(id);
  }

  static void write(StoredRecord stored, ByteBuffer out) {
    write(stored.key(), out);
    out.putInt(stored.value().length).put(stored.value());
  }

  /**
   * @throws IllegalArgumentException if it is not a well-formed key
   */
  static RecordKey key(byte[] row) {
    int kindLength = row[0] & 0xff;
    int idAt = 1 + kindLength + Short.BYTES;
    return new RecordKey(
        new String(row, 1, kindLength, StandardCharsets.US_ASCII),
        new String(row, idAt, keyLength(row) - idAt, StandardCharsets.UTF_8));
  }

  /** The record, with a value of its own; fails as {@link #key} does. */
  static StoredRecord record(byte[] row) {
    return new StoredRecord(
        key(row), Arrays.copyOfRange(row, keyLength(row) + Integer.BYTES, row.length));
  }
}
