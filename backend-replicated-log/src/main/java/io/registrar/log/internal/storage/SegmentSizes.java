package io.registrar.log.internal.storage;

import io.registrar.log.paxos.MemberId;

/**
 * The sizes of segment files.
 *
 * @param segmentBytes the size at which a new file is started; one batch may exceed it
 * @param aheadBytes how far a file is pre-filled with zeros, at least; syncing existing blocks
 *     costs about half as much as syncing a growing file
 */
public record SegmentSizes(int segmentBytes, int aheadBytes) {
  /** Files of 16 MiB, pre-filled 1 MiB at a time. */
  public static final SegmentSizes DEFAULT = new SegmentSizes(16 << 20, 1 << 20);

  /** Refuses sizes that leave no room for records. */
  public SegmentSizes {
    if (segmentBytes < 1024 || aheadBytes < 512) {
      throw new IllegalArgumentException(
          "a segment needs at least 1024 bytes, pre-filled by at least 512; got "
              + segmentBytes
              + " and "
              + aheadBytes);
    }
  }

  /**
   * The default, less up to a tenth. All members write the same bytes, and with one size they would
   * all stop at the same entry to begin a file.
   */
  public static SegmentSizes of(MemberId member) {
    int less = (member.value() - 1) % 7 * (256 << 10);
    return new SegmentSizes(DEFAULT.segmentBytes - less, DEFAULT.aheadBytes);
  }
}
