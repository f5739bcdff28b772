package io.registrar.log.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * A file backed by a {@link FileChannel}: positional writes go to the page cache, and a sync is one
 * {@code fdatasync}. As always in NIO, interrupting a thread during I/O closes the channel.
 */
final class NioFile implements SegmentFile {
  private final FileChannel channel;

  NioFile(FileChannel channel) {
    this.channel = channel;
  }

  @Override
  public int read(ByteBuffer into, long at) throws IOException {
    int total = 0;
    while (into.hasRemaining()) {
      int most = Math.min(into.remaining(), PIECE_BYTES);
      int count = channel.read(into.slice(into.position(), most), at + total);
      if (count < 0) {
        break;
      }
      into.position(into.position() + count);
      total += count;
    }
    return total;
  }

  @Override
  public void write(ByteBuffer from, long at) throws IOException {
    long next = at;
    while (from.hasRemaining()) {
      next += channel.write(from, next);
    }
  }

  @Override
  public void sync() throws IOException {
    channel.force(false);
  }

  @Override
  public long size() throws IOException {
    return channel.size();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
