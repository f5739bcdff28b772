package io.registrar.leveldb;

import io.registrar.spi.Header;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * The entry that every write updates. Immutable.
 *
 * @param epoch of the latest {@code acquire}
 * @param version of the latest commit
 * @param sequence LevelDB's sequence number of this write's last change
 * @param header as of the version
 */
record HeadEntry(long epoch, long version, long sequence, Header header) {
  /** The head of a registry that was never written. */
  static final HeadEntry NONE = new HeadEntry(0, 0, 0, Header.EMPTY);

  private static final byte FORMAT = 1;

  HeadEntry acquired(long beyondEpoch) {
    return new HeadEntry(Math.max(epoch, beyondEpoch) + 1, version, sequence, header);
  }

  HeadEntry committed(long beyondVersion, Header next) {
    return new HeadEntry(epoch, Math.max(version, beyondVersion) + 1, sequence, next);
  }

  /** This head with its sequence number advanced by a write of this many changes. */
  HeadEntry after(int changes) {
    return at(sequence + changes);
  }

  HeadEntry at(long written) {
    return new HeadEntry(epoch, version, written, header);
  }

  byte[] encode() {
    byte[] text = header.bytes();
    return ByteBuffer.allocate(1 + 3 * Long.BYTES + text.length)
        .put(FORMAT)
        .putLong(epoch)
        .putLong(version)
        .putLong(sequence)
        .put(text)
        .array();
  }

  /**
   * @throws IllegalArgumentException if these bytes are not a head of this format
   */
  static HeadEntry decode(byte[] bytes) {
    try {
      ByteBuffer in = ByteBuffer.wrap(bytes);
      byte format = in.get();
      if (format != FORMAT) {
        throw new IllegalArgumentException("a head of format " + format);
      }
      long epoch = in.getLong();
      long version = in.getLong();
      long sequence = in.getLong();
      byte[] header = new byte[in.remaining()];
      in.get(header);
      return new HeadEntry(epoch, version, sequence, Header.of(header));
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("a head of " + bytes.length + " bytes", e);
    }
  }
}
