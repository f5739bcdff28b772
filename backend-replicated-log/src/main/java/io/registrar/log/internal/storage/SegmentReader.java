package io.registrar.log.internal.storage;

import io.registrar.log.internal.port.IncompatibleStoreException;
import io.registrar.log.paxos.Bytes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** Reads the frames of one segment by offset. Not thread-safe. */
final class SegmentReader implements Closeable {
  private final SegmentFile file;
  private final SegmentHeader header;
  private final ReadBuffer window;

  private SegmentReader(SegmentFile file, SegmentHeader header, ReadBuffer window) {
    this.file = file;
    this.header = header;
    this.window = window;
  }

  /**
   * Opens a segment; empty if its header is damaged.
   *
   * @throws IncompatibleStoreException if it is of another format
   */
  static Optional<SegmentReader> open(Directory directory, String name) throws IOException {
    return over(directory.openToRead(name), directory, name);
  }

  /** As {@link #open}, for a file that is open already. Closes it unless a reader is returned. */
  static Optional<SegmentReader> over(SegmentFile file, Directory directory, String name)
      throws IOException {
    try {
      ReadBuffer window = new ReadBuffer(file);
      byte[] head = window.bytes(0, SegmentHeader.SIZE);
      Optional<SegmentReader> reader =
          SegmentHeader.decode(head, directory.path(name), directory.newestFormat())
              .filter(header -> SegmentName.of(header.number()).equals(name))
              .map(header -> new SegmentReader(file, header, window));
      if (reader.isEmpty()) {
        file.close();
      }
      return reader;
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  SegmentHeader header() {
    return header;
  }

  long size() {
    return window.size();
  }

  /**
   * Reads the frame whose predecessor ends at {@code end}.
   *
   * @param sequence the expected sequence
   */
  Result read(long end, long sequence) throws IOException {
    long offset = Frame.nextOffset(end);
    if (offset + SegmentWriter.MARGIN > size()) {
      return new Result.Damaged(offset, "the file is cut off: it has " + size() + " bytes");
    }
    byte[] head = window.bytes(offset, Frame.HEADER);
    Optional<Frame> found = Frame.header(head, header.salt(), offset);
    if (found.isEmpty()) {
      return Frame.isHeaderCutOff(head)
          ? new Result.Missing(offset)
          : new Result.Damaged(offset, "the header of record " + sequence + " has changed");
    }
    Frame frame = found.get();
    if (frame.sequence() != sequence) {
      return new Result.Damaged(
          offset, "record " + frame.sequence() + " stands in the place of record " + sequence);
    }
    if (offset + frame.size() > size()) {
      return new Result.Damaged(offset, "the file is cut off: it has " + size() + " bytes");
    }
    return payload(frame, offset);
  }

  /** Reads the frame at a known offset, without checking its sequence. */
  Result readAt(long offset) throws IOException {
    byte[] head = window.bytes(offset, Frame.HEADER);
    if (head.length == Frame.HEADER) {
      Optional<Frame> found = Frame.header(head, header.salt(), offset);
      if (found.isPresent() && offset + found.get().size() <= size()) {
        return payload(found.get(), offset);
      }
    }
    return new Result.Damaged(offset, "its header has changed");
  }

  private Result payload(Frame frame, long offset) throws IOException {
    ByteBuffer bytes = window.view(offset, frame.size());
    if (bytes.remaining() < frame.size()) {
      return new Result.Damaged(offset, "the file was cut off while it was read");
    }
    if (frame.isIntact(bytes.array(), bytes.position(), header.salt())) {
      return new Result.Intact(
          frame,
          offset,
          Bytes.copyOf(bytes.array(), bytes.position() + Frame.HEADER, frame.length()));
    }
    return frame.isTorn(window.bytes(offset, frame.size()), offset)
        ? new Result.Missing(offset)
        : new Result.Damaged(offset, "record " + frame.sequence() + " has changed");
  }

  /** An intact frame header and its offset. */
  record LocatedFrame(long offset, Frame frame) {}

  /** The first frame with an intact header at or after an offset. */
  Optional<LocatedFrame> next(long from) throws IOException {
    for (long offset = Frame.nextOffset(from);
        offset + Frame.HEADER <= size();
        offset = Frame.nextOffset(offset + 1)) {
      byte[] head = window.bytes(offset, Frame.HEADER);
      if (!Frame.isHeaderCutOff(head)) {
        Optional<Frame> frame = Frame.header(head, header.salt(), offset);
        if (frame.isPresent()) {
          return Optional.of(new LocatedFrame(offset, frame.get()));
        }
      }
    }
    return Optional.empty();
  }

  /** The highest synced sequence recorded by any frame after an offset; 0 if there is none. */
  long syncedAfter(long offset) throws IOException {
    long synced = 0;
    Optional<LocatedFrame> later = next(offset + 1);
    while (later.isPresent()) {
      synced = Math.max(synced, later.get().frame().synced());
      later = next(later.get().offset() + 1);
    }
    return synced;
  }

  /** Whether every byte from here to the end of the file is zero. */
  boolean isBlankFrom(long from) throws IOException {
    int step = 64 << 10;
    for (long at = from; at < size(); at += step) {
      byte[] bytes = window.bytes(at, step);
      if (!Zeros.only(bytes, 0, bytes.length)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  /** A read-ahead buffer for sequential access. */
  private static final class ReadBuffer {
    private static final int STEP = 128 << 10;

    private final SegmentFile file;
    private final long size;
    private ByteBuffer buffer;
    private long start;

    ReadBuffer(SegmentFile file) throws IOException {
      this.file = file;
      this.size = file.size();
      this.buffer = ByteBuffer.allocate((int) Math.min(STEP, size)).limit(0);
    }

    long size() {
      return size;
    }

    /** The bytes at an offset: fewer than asked for where the file ends. */
    byte[] bytes(long at, int length) throws IOException {
      ByteBuffer view = view(at, length);
      return Arrays.copyOfRange(view.array(), view.position(), view.limit());
    }

    /** The same without a copy; valid until the next call. */
    ByteBuffer view(long at, int length) throws IOException {
      int there = (int) Math.max(0, Math.min(length, size - at));
      if (at < start || at + there > start + buffer.limit()) {
        load(at, there);
      }
      int from = (int) (at - start);
      return ByteBuffer.wrap(
          buffer.array(), from, Math.max(0, Math.min(there, buffer.limit() - from)));
    }

    private void load(long at, int length) throws IOException {
      if (length > buffer.capacity()) {
        buffer = ByteBuffer.allocate(length);
      }
      start = at;
      buffer.clear();
      buffer.limit(file.read(buffer, at));
    }
  }

  /** The result of reading at a possible frame offset. */
  sealed interface Result {
    /** An intact frame. */
    record Intact(Frame frame, long offset, Bytes payload) implements Result {
      /** Where the frame ends. */
      long end() {
        return offset + frame.size();
      }
    }

    /** No frame, or a torn one. */
    record Missing(long offset) implements Result {}

    /** A corrupt frame, or one with an unexpected sequence. */
    record Damaged(long offset, String what) implements Result {}
  }
}
