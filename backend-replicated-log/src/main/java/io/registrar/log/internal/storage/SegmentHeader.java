package io.registrar.log.internal.storage;

import io.registrar.log.internal.port.IncompatibleStoreException;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A segment's 48-byte header, big-endian: magic (8), format (4), checksum of these (4), member (4),
 * number (8), first sequence (8), salt (8), checksum of all (4). The layout of the first 16 bytes
 * is fixed for all future formats, so that an older release can distinguish a newer file from a
 * damaged one.
 *
 * @param format the segment's format; a log may mix formats
 * @param member the id of the member that owns the log
 * @param number the segment number, starting at 1
 * @param firstSequence the sequence of the first record
 * @param salt a random value for this segment
 */
record SegmentHeader(int format, MemberId member, long number, long firstSequence, long salt) {
  static final int SIZE = 48;

  /** The format of new segments; currently both the oldest and the newest supported. */
  static final int FORMAT = 2;

  private static final long MAGIC = 0x5245_474c_4f47_0d0aL; // "REGLOG", carriage return, line feed
  private static final int PREFIX = 12;

  byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(SIZE).putLong(MAGIC).putInt(format);
    out.putInt(SegmentChecksum.of(0, 0, out.array(), 0, PREFIX));
    out.putInt(member.value()).putLong(number).putLong(firstSequence).putLong(salt);
    out.putInt(SegmentChecksum.of(0, 0, out.array(), 0, out.position()));
    return out.array();
  }

  /**
   * Decodes a header; empty if it is damaged.
   *
   * @param newest the newest supported format
   * @throws IncompatibleStoreException if it is intact but has an unsupported format
   */
  static Optional<SegmentHeader> decode(byte[] bytes, Path file, int newest) throws IOException {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    if (bytes.length < SIZE || in.getLong() != MAGIC) {
      return Optional.empty();
    }
    int format = in.getInt();
    if (in.getInt() != SegmentChecksum.of(0, 0, bytes, 0, PREFIX)) {
      return Optional.empty();
    }
    if (format < FORMAT || format > newest) {
      throw new IncompatibleStoreException(
          file
              + " has format "
              + format
              + ", and this program reads format "
              + (newest == FORMAT ? "" : FORMAT + " to ")
              + newest
              + ": start the version that wrote it"
              + (format > newest ? ", or a later one" : ""));
    }
    int member = in.getInt();
    SegmentHeader header =
        new SegmentHeader(
            format,
            new MemberId(Math.max(1, member & 0xffff)),
            in.getLong(),
            in.getLong(),
            in.getLong());
    boolean whole = in.getInt() == SegmentChecksum.of(0, 0, bytes, 0, SIZE - 4);
    return whole ? Optional.of(header) : Optional.empty();
  }
}
