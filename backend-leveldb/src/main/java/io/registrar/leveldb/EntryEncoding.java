package io.registrar.leveldb;

import io.registrar.leveldb.internal.files.LevelDbChecksum;
import io.registrar.spi.RecordKey;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The encoding of records in LevelDB. A record's key is its kind, a zero byte, and its id; the
 * head's begins with the zero byte, so it sorts first and cannot collide with a record's. Every
 * value ends in the CRC-32C of its key and itself: LevelDB's checksums cover blocks, and cannot
 * detect wrong entries that a compaction wrote into a valid block.
 */
final class EntryEncoding {
  static final byte[] HEAD_KEY = "\0head".getBytes(StandardCharsets.US_ASCII);

  private EntryEncoding() {}

  static byte[] key(RecordKey key) {
    return (key.kind() + '\0' + key.id()).getBytes(StandardCharsets.UTF_8);
  }

  /**
   * @throws IllegalArgumentException if these bytes are not a record key
   */
  static RecordKey recordKey(byte[] key) {
    int kindEnd = 0;
    while (kindEnd < key.length && key[kindEnd] != 0) {
      kindEnd++;
    }
    if (kindEnd == key.length) {
      throw new IllegalArgumentException("a key without a kind");
    }
    String id = new String(key, kindEnd + 1, key.length - kindEnd - 1, StandardCharsets.UTF_8);
    try {
      // Malformed bytes have become U+FFFD. Only the slower, strict decoder distinguishes them from
      // a real one.
      if (id.indexOf('\uFFFD') >= 0) {
        StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(key));
      }
      return new RecordKey(new String(key, 0, kindEnd, StandardCharsets.US_ASCII), id);
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException("a key that is not UTF-8", e);
    }
  }

  /** Returns a copy of the value with its checksum appended. */
  static byte[] seal(byte[] key, byte[] value) {
    byte[] sealed = Arrays.copyOf(value, value.length + LevelDbChecksum.BYTES);
    ByteBuffer.wrap(sealed).putInt(value.length, LevelDbChecksum.of(key, value, value.length));
    return sealed;
  }

  /**
   * The value without its checksum.
   *
   * @throws IllegalArgumentException if the checksum does not match this key and value
   */
  static byte[] unseal(byte[] key, byte[] sealed) {
    int length = sealed.length - LevelDbChecksum.BYTES;
    if (length < 0
        || ByteBuffer.wrap(sealed).getInt(length) != LevelDbChecksum.of(key, sealed, length)) {
      throw new IllegalArgumentException("a value that does not match its checksum");
    }
    return Arrays.copyOf(sealed, length);
  }
}
