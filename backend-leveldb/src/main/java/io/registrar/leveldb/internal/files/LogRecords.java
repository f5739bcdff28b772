package io.registrar.leveldb.internal.files;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * The records of a file in LevelDB's log format, which its manifests have as well: blocks of 32
 * KiB; in each, fragments of a masked CRC-32C, a length and a type. Complete records are read up to
 * the first invalid byte.
 */
final class LogRecords {
  static final int BLOCK = 32 * 1024;
  private static final int FRAGMENT_HEADER = 7;
  private static final int FULL = 1;
  private static final int FIRST = 2;
  private static final int MIDDLE = 3;
  private static final int LAST = 4;

  private final byte[] file;
  private final List<byte[]> records = new ArrayList<>();
  private int validBytes;
  private int at;

  private LogRecords(byte[] file, int from) {
    this.file = file;
    at = from;
    validBytes = from;
  }

  static LogRecords read(byte[] file) {
    return read(file, 0);
  }

  /** Reads a part of a file that begins with a block, from the end of an earlier record. */
  static LogRecords read(byte[] file, int from) {
    LogRecords records = new LogRecords(file, from);
    while (records.readOne()) {}
    return records;
  }

  /** Returns a file that holds these records. */
  static byte[] write(List<byte[]> records) {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    for (byte[] record : records) {
      int from = 0;
      for (boolean first = true; first || from < record.length; first = false) {
        int left = BLOCK - file.size() % BLOCK;
        if (left < FRAGMENT_HEADER) {
          file.writeBytes(new byte[left]);
          left = BLOCK;
        }
        int length = Math.min(record.length - from, left - FRAGMENT_HEADER);
        boolean last = from + length == record.length;
        int type = first ? (last ? FULL : FIRST) : (last ? LAST : MIDDLE);
        var fragment = ByteBuffer.allocate(FRAGMENT_HEADER + length).order(ByteOrder.LITTLE_ENDIAN);
        fragment.putInt(0).putShort((short) length).put((byte) type).put(record, from, length);
        fragment.putInt(0, LevelDbChecksum.masked(fragment.array(), 6, 1 + length));
        file.writeBytes(fragment.array());
        from += length;
      }
    }
    return file.toByteArray();
  }

  /** The complete records, from the start of the file. */
  List<byte[]> records() {
    return records;
  }

  /** The file up to the end of its last complete record. */
  ByteBuffer valid() {
    return ByteBuffer.wrap(file, 0, validBytes);
  }

  /** Where the last complete record ends. */
  int validBytes() {
    return validBytes;
  }

  /**
   * Whether non-zero bytes follow the last complete record. Zeros are preallocated space, left
   * behind by a killed process.
   */
  boolean hasBrokenTail() {
    for (int i = validBytes; i < file.length; i++) {
      if (file[i] != 0) {
        return true;
      }
    }
    return false;
  }

  /** Whether it has neither a record nor a part of one. */
  boolean isBlank() {
    return records.isEmpty() && !hasBrokenTail();
  }

  private boolean readOne() {
    ByteArrayOutputStream record = new ByteArrayOutputStream();
    for (boolean first = true; ; first = false) {
      int left = BLOCK - at % BLOCK;
      if (left < FRAGMENT_HEADER) {
        at += left;
      }
      if (at > file.length - FRAGMENT_HEADER) {
        return false;
      }
      int length = (file[at + 4] & 0xff) | (file[at + 5] & 0xff) << 8;
      int type = file[at + 6];
      boolean begins = type == FULL || type == FIRST;
      boolean fits =
          FRAGMENT_HEADER + length <= BLOCK - at % BLOCK
              && length <= file.length - FRAGMENT_HEADER - at;
      if (type < FULL
          || type > LAST
          || begins != first
          || !fits
          || LevelDbChecksum.masked(file, at + 6, 1 + length) != ByteCursor.fixed32(file, at)) {
        return false;
      }
      record.write(file, at + FRAGMENT_HEADER, length);
      at += FRAGMENT_HEADER + length;
      if (type == FULL || type == LAST) {
        records.add(record.toByteArray());
        validBytes = at;
        return true;
      }
    }
  }
}
