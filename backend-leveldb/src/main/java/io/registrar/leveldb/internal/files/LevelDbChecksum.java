package io.registrar.leveldb.internal.files;

import io.registrar.leveldb.internal.javaengine.JavaEngineChecksum;
import java.util.zip.CRC32C;

/** CRC-32C, plain for our own records, and masked as LevelDB stores it in its files. */
public final class LevelDbChecksum {
  public static final int BYTES = 4;

  private LevelDbChecksum() {}

  /** The checksum of a key and its value. */
  public static int of(byte[] key, byte[] value, int valueLength) {
    CRC32C crc = new CRC32C();
    crc.update(key);
    crc.update(value, 0, valueLength);
    return (int) crc.getValue();
  }

  /** The masked checksum of a range. */
  static int masked(byte[] bytes, int from, int length) {
    JavaEngineChecksum sum = new JavaEngineChecksum();
    sum.update(bytes, from, length);
    return sum.getMaskedValue();
  }
}
