package io.registrar.log.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Writes and detects the zeros that fill the unused part of a file. */
final class Zeros {
  /** Linux caches a larger write in larger units, and a sync then writes a whole unit. */
  private static final int STEP = 4096;

  private static final byte[] PAGE = new byte[STEP];

  private Zeros() {}

  static boolean only(byte[] bytes, int from, int to) {
    for (int at = from; at < to; at += STEP) {
      int length = Math.min(STEP, to - at);
      if (!Arrays.equals(bytes, at, at + length, PAGE, 0, length)) {
        return false;
      }
    }
    return true;
  }

  /** Writes zeros from one offset to another. */
  static void write(SegmentFile file, long from, long to) throws IOException {
    ByteBuffer zeros = ByteBuffer.allocateDirect((int) Math.min(STEP, to - from));
    for (long at = from; at < to; at += zeros.capacity()) {
      zeros.clear().limit((int) Math.min(zeros.capacity(), to - at));
      file.write(zeros, at);
    }
  }
}
