package io.registrar.log.internal.storage;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * CRC-32C over bytes and their location. It includes the segment's salt, so that leftovers of an
 * earlier file, or client data crafted to look like a record, fail the check.
 */
final class SegmentChecksum {
  private SegmentChecksum() {}

  static int of(long salt, long location, byte[] bytes, int from, int length) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(16).putLong(salt).putLong(location).flip());
    crc.update(bytes, from, length);
    return (int) crc.getValue();
  }
}
