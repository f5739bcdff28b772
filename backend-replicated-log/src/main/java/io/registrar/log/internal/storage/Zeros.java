package io.registrar.log.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Writes and detects the zeros that fill the unused part of a file. */
final class Zeros {
  private static final int PAGE_BYTES = 4096;
  private static final int MAX_WRITE_BYTES = 256 << 10;

  private static final byte[] PAGE = new byte[PAGE_BYTES];
  private static final ByteBuffer SOURCE =
      ByteBuffer.allocateDirect(MAX_WRITE_BYTES).asReadOnlyBuffer();

  private Zeros() {}

  static boolean only(byte[] bytes, int from, int to) {
    for (int at = from; at < to; at += PAGE_BYTES) {
      int length = Math.min(PAGE_BYTES, to - at);
      if (!Arrays.equals(bytes, at, at + length, PAGE, 0, length)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Writes zeros from one offset to another, in units that suit the writes that will replace them.
   * Linux caches a larger write in larger units. These halve the cost of large writes, but the sync
   * of a small one may have to write a whole unit.
   */
  static void write(SegmentFile file, long from, long to, int expectedWriteBytes)
      throws IOException {
    long unit =
        Math.max(
            PAGE_BYTES, Math.min(MAX_WRITE_BYTES, Long.highestOneBit(4L * expectedWriteBytes)));
    for (long at = from; at < to; ) {
      int length = (int) Math.min(unit - at % unit, to - at);
      file.write(SOURCE.slice(0, length), at);
      at += length;
    }
  }
}
