package io.registrar.leveldb.internal.javaengine;

import java.util.zip.CRC32C;

/**
 * [Internal] LevelDB's checksum. It replaces the port's, which does not use the processor's
 * instruction for it.
 *
 * @hidden
 */
public final class JavaEngineChecksum {
  private static final int MASK_DELTA = 0xa282ead8;

  private final CRC32C sum = new CRC32C();

  public void update(int oneByte) {
    sum.update(oneByte);
  }

  public void update(byte[] bytes, int from, int length) {
    sum.update(bytes, from, length);
  }

  /** LevelDB masks the sum, because the data may itself contain such sums. */
  public int getMaskedValue() {
    return Integer.rotateRight((int) sum.getValue(), 15) + MASK_DELTA;
  }
}
