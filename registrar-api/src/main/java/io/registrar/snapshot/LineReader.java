package io.registrar.snapshot;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StreamCorruptedException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** The lines of a stream, as bytes. Used by one thread. */
final class LineReader {
  /** Exceeds any storage's largest record. Needed because a damaged file may lack newlines. */
  private static final int LONGEST = 128 << 20;

  /** A line is copied several times until it is a record. Longer ones are only measured. */
  private static final long AFFORDABLE = Runtime.getRuntime().maxMemory() / 6;

  private final InputStream in;
  private final byte[] buffer = new byte[1 << 16];

  /** The buffer's bytes, because a string is searched many times faster than an array. */
  private String searchable = "";

  private int next;
  private int end;

  LineReader(InputStream in) {
    this.in = in;
  }

  /**
   * The next line without its newline; empty at the end of the stream.
   *
   * @throws EOFException if it ends within a line
   * @throws StreamCorruptedException if a line exceeds the maximum length
   * @throws IOException if it cannot be read
   */
  Optional<byte[]> next() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream(0);
    long length = 0;
    while (fill()) {
      int newline = searchable.indexOf('\n', next);
      if (newline >= 0 && length == 0) {
        byte[] whole = Arrays.copyOfRange(buffer, next, newline);
        next = newline + 1;
        return Optional.of(whole);
      }
      int at = newline < 0 ? end : newline;
      length += at - next;
      if (length > LONGEST) {
        throw new StreamCorruptedException("a line is longer than " + LONGEST + " bytes");
      } else if (length <= AFFORDABLE) {
        line.write(buffer, next, at - next);
      } else if (at < end) {
        throw new IOException("a line of " + length + " bytes needs a larger heap; raise -Xmx");
      }
      next = at + 1;
      if (at < end) {
        return Optional.of(line.toByteArray());
      }
    }
    if (line.size() > 0) {
      throw new EOFException("it ends within a line");
    }
    return Optional.empty();
  }

  /** Whether there is a byte in the buffer. */
  private boolean fill() throws IOException {
    if (next < end) {
      return true;
    }
    next = 0;
    end = Math.max(0, in.read(buffer));
    searchable = new String(buffer, 0, end, StandardCharsets.ISO_8859_1);
    return end > 0;
  }
}
