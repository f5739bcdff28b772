package io.registrar.leveldb;

import java.util.zip.CRC32C;

/** CRC-32C, plain for our own records, and masked as LevelDB stores it in its files. */
final class LevelDbChecksum {
  static final int BYTES = 4;
  private static final int MASK_DELTA = 0xa282ead8;

  private LevelDbChecksum() {}

  /** The checksum of a key and its value. */
  static int of(byte[] key, byte[] value, int valueLength) {
    CRC32C crc = new CRC32C();
    crc.update(key);
    crc.update(value, 0, valueLength);
    return (int) crc.getValue();
  }

  /** The masked checksum of a range. LevelDB masks because the data may itself contain CRCs. */
  static int masked(byte[] bytes, int from, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, from, length);
    return mask((int) crc.getValue());
  }

  private static int mask(int crc) {
    return Integer.rotateRight(crc, 15) + MASK_DELTA;
  }
}
