package io.registrar.log.internal.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An open file of a {@link Directory}. Used by one thread at a time.
 *
 * <p>Until {@link #sync} returns, writes become durable in 512-byte blocks, in any order. A block
 * may reflect only some of the latest writes to it, but never part of one.
 */
interface SegmentFile extends Closeable {
  /**
   * The most to write or read in one system call. The JDK copies each through direct memory and
   * keeps that for the thread, and a container may allow only a few megabytes of it.
   */
  int PIECE_BYTES = 256 << 10;

  /**
   * Fills the buffer from this offset, stopping at the end of the file.
   *
   * @return the number of bytes read, possibly 0
   */
  int read(ByteBuffer into, long at) throws IOException;

  /** Writes all that remains in the buffer; the file grows as needed. Not durable yet. */
  void write(ByteBuffer from, long at) throws IOException;

  /** Makes the file's contents and size durable. */
  void sync() throws IOException;

  /** In bytes. */
  long size() throws IOException;

  @Override
  void close() throws IOException;
}
