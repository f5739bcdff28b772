package io.registrar.log.internal.storage;

import io.registrar.log.paxos.Bytes;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The layout of a record in a segment, big-endian: payload length (4), sequence (8), last synced
 * sequence at the time of writing (8), number of zero blocks (4), header checksum (4), tag (4),
 * payload, payload checksum (4), end mark (1).
 *
 * <ol>
 *   <li>A frame starts at a multiple of 8 bytes. Its header lies within one block, which the disk
 *       writes atomically, so the header is either complete or zero.
 *   <li>Unwritten parts of a frame are zero. A frame without its end mark, or with more zero blocks
 *       than it declares, is therefore torn. Any other mismatch is damage.
 *   <li>If a later frame records a synced sequence at or above that of a missing frame, the missing
 *       frame was lost after its sync.
 * </ol>
 *
 * @param kind the frame type
 * @param sequence the record number; an end frame has that of the next record
 * @param synced the last synced sequence at the time of writing
 * @param length the payload length
 * @param zeroBlocks the number of all-zero blocks in the frame, excluding the header's block
 */
record Frame(Kind kind, long sequence, long synced, int length, int zeroBlocks) {
  /** The disk's atomic write unit, in bytes. */
  static final int BLOCK = 512;

  static final int HEADER = 32;
  static final int TRAILER = 5;

  private static final int ALIGNMENT = 8;
  private static final int CHECKED = 24;
  private static final byte END_MARK = 'e';

  /** The frame type. Both tags end in a nonzero byte. */
  enum Kind {
    /** A record of the replica. */
    RECORD(0x7265_636f), // "reco"
    /** Closes a segment that has a successor. */
    END(0x656e_6473); // "ends"

    private final int tag;

    Kind(int tag) {
      this.tag = tag;
    }
  }

  /** The offset of the frame whose predecessor ends at {@code end}. */
  static long nextOffset(long end) {
    long aligned = (end + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    long room = BLOCK - aligned % BLOCK;
    return room < HEADER ? aligned + room : aligned;
  }

  /** The total size in bytes. */
  int size() {
    return HEADER + length + TRAILER;
  }

  static byte[] encode(
      Kind kind, long sequence, long synced, Bytes payload, long salt, long offset) {
    ByteBuffer out = ByteBuffer.allocate(HEADER + payload.size() + TRAILER);
    payload.copyTo(out.array(), HEADER);
    out.position(HEADER + payload.size());
    out.putInt(SegmentChecksum.of(salt, sequence, out.array(), HEADER, payload.size()))
        .put(END_MARK);
    out.rewind().putInt(payload.size()).putLong(sequence).putLong(synced);
    out.putInt(zeroBlocks(out.array(), offset));
    out.putInt(headerSum(out.array(), salt, offset, kind)).putInt(kind.tag);
    return out.array();
  }

  /** Decodes a header; empty unless it is intact. */
  static Optional<Frame> header(byte[] bytes, long salt, long offset) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    int length = in.getInt();
    long sequence = in.getLong();
    long synced = in.getLong();
    int zeroBlocks = in.getInt();
    int sum = in.getInt();
    int tag = in.getInt();
    for (Kind kind : Kind.values()) {
      if (kind.tag == tag && length >= 0 && sum == headerSum(bytes, salt, offset, kind)) {
        return Optional.of(new Frame(kind, sequence, synced, length, zeroBlocks));
      }
    }
    return Optional.empty();
  }

  private static int headerSum(byte[] bytes, long salt, long offset, Kind kind) {
    return SegmentChecksum.of(salt + kind.tag, offset, bytes, 0, CHECKED);
  }

  /** Whether the last byte of a header is missing. */
  static boolean isHeaderCutOff(byte[] header) {
    return header[HEADER - 1] == 0;
  }

  /** Whether the payload of the frame at this index is intact. */
  boolean isIntact(byte[] bytes, int at, long salt) {
    ByteBuffer trailer = ByteBuffer.wrap(bytes, at + HEADER + length, TRAILER);
    return trailer.getInt() == SegmentChecksum.of(salt, sequence, bytes, at + HEADER, length)
        && trailer.get() == END_MARK;
  }

  /** Whether a payload that is not intact results from an incomplete write. */
  boolean isTorn(byte[] bytes, long offset) {
    return bytes[size() - 1] == 0 || zeroBlocks(bytes, offset) > zeroBlocks;
  }

  private static int zeroBlocks(byte[] frame, long offset) {
    int count = 0;
    for (int from = BLOCK - (int) (offset % BLOCK); from < frame.length; from += BLOCK) {
      if (Zeros.only(frame, from, Math.min(from + BLOCK, frame.length))) {
        count++;
      }
    }
    return count;
  }
}
