package io.registrar.log.internal.storage;

import io.registrar.log.paxos.Bytes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Appends frames to one segment. Not thread-safe.
 *
 * <ol>
 *   <li>At least {@value #MARGIN} zero bytes follow the offset of the next frame, and the file size
 *       is synced before that frame is written. A file whose frames end closer to its end has
 *       therefore been truncated.
 *   <li>A segment gets its final name once its header and first records are durable.
 * </ol>
 */
final class SegmentWriter implements Closeable {
  static final int MARGIN = Frame.BLOCK;

  private static final int PAGE = 4096;

  private final SegmentFile file;
  private final SegmentHeader header;
  private final SegmentSizes sizes;
  private final List<byte[]> batch = new ArrayList<>();
  private final ByteBuffer piece = ByteBuffer.allocate(SegmentFile.PIECE_BYTES);
  private int batchBytes;
  private long written;
  private long size;
  private long syncedSize;
  private int largestRecentBatch;

  private SegmentWriter(
      SegmentFile file, SegmentHeader header, SegmentSizes sizes, long written, long size) {
    this.file = file;
    this.header = header;
    this.sizes = sizes;
    this.written = written;
    this.size = size;
  }

  /** Creates a segment, which has a temporary name until {@link #publish}. */
  static SegmentWriter create(Directory directory, SegmentHeader header, SegmentSizes sizes)
      throws IOException {
    SegmentFile file = directory.create(unfinished(header));
    SegmentWriter writer = new SegmentWriter(file, header, sizes, 0, 0);
    writer.syncedSize = Long.MAX_VALUE; // nobody reads it before publish has synced it
    writer.put(header.encode());
    return writer;
  }

  /** Reopens a segment whose frames end at {@code end}. */
  static SegmentWriter resume(
      Directory directory, SegmentHeader header, SegmentSizes sizes, long end) throws IOException {
    SegmentFile file = directory.open(SegmentName.of(header.number()));
    try {
      return new SegmentWriter(file, header, sizes, end, file.size());
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  private static String unfinished(SegmentHeader header) {
    return SegmentName.of(header.number()) + SegmentName.UNFINISHED;
  }

  SegmentHeader header() {
    return header;
  }

  /** Adds a frame to the current batch, and returns its file offset. */
  long add(Frame.Kind kind, long sequence, long synced, Bytes payload) {
    long offset = Frame.nextOffset(end());
    byte[] frame = Frame.encode(kind, sequence, synced, payload, header.salt(), offset);
    int gap = (int) (offset - end());
    if (gap > 0) {
      put(new byte[gap]);
    }
    put(frame);
    return offset;
  }

  private long end() {
    return written + batchBytes;
  }

  private void put(byte[] bytes) {
    batch.add(bytes);
    batchBytes += bytes.length;
  }

  /** Writes the current batch. */
  void flush() throws IOException {
    largestRecentBatch = Math.max(largestRecentBatch, batchBytes);
    long next = Frame.nextOffset(end());
    // Growing before it is necessary lets the batch's own sync make the new size durable.
    long soon = Math.min(next + 2L * largestRecentBatch, sizes.segmentBytes() - MARGIN);
    if (Math.max(next, soon) + MARGIN > size) {
      grow(next);
    }
    if (next + MARGIN > syncedSize) {
      sync();
    }
    for (byte[] bytes : batch) {
      copy(bytes);
    }
    writePiece();
    batch.clear();
    batchBytes = 0;
  }

  /**
   * A full piece ends at the end of a block. A process that is killed between two pieces thus
   * leaves whole blocks unwritten, which recovery recognises as a torn write.
   */
  private void copy(byte[] bytes) throws IOException {
    for (int at = 0; at < bytes.length; ) {
      int room = (int) (piece.remaining() - written % PAGE);
      int length = Math.min(room, bytes.length - at);
      piece.put(bytes, at, length);
      at += length;
      if (length == room) {
        writePiece();
      }
    }
  }

  private void writePiece() throws IOException {
    if (piece.position() > 0) {
      file.write(piece.flip(), written);
      written += piece.limit();
      piece.clear();
    }
  }

  private void grow(long next) throws IOException {
    long ahead = Math.max(sizes.aheadBytes(), 4L * largestRecentBatch);
    long wanted = Math.max(Math.min(next + ahead, sizes.segmentBytes()), next + 2 * MARGIN);
    long larger = Math.max(size, (wanted + PAGE - 1) / PAGE * PAGE);
    Zeros.write(file, size, larger, largestRecentBatch);
    largestRecentBatch = 0;
    size = larger;
  }

  void sync() throws IOException {
    file.sync();
    syncedSize = size;
  }

  /**
   * Rewrites and syncs everything from this offset. After an earlier failed sync, the page cache
   * may hold pages that are marked clean but never reached the disk.
   */
  void rewriteAndSync(long from) throws IOException {
    for (long at = from; at < written; at += piece.capacity()) {
      piece.limit((int) Math.min(piece.capacity(), written - at));
      file.read(piece, at);
      file.write(piece.flip(), at);
      piece.clear();
    }
    sync();
  }

  /** Zeroes everything after the last frame, and syncs. */
  void clearBeyond() throws IOException {
    Zeros.write(file, written, size, 0);
    sync();
  }

  /** Writes and syncs the end frame, which records that this segment has a successor. */
  void end(long nextSequence) throws IOException {
    add(Frame.Kind.END, nextSequence, nextSequence - 1, Bytes.EMPTY);
    flush();
    sync();
  }

  /** Flushes and syncs the segment, then gives it its final name. */
  void publish(SegmentRange range) throws IOException {
    flush();
    sync();
    range.add(unfinished(header), header.number());
  }

  /** Whether the next segment is due. */
  boolean isFull() {
    return written >= sizes.segmentBytes();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
