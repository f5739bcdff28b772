package io.registrar.disk.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads user-edited text files in UTF-8 or UTF-16, with or without a byte-order mark. */
public final class SavedText {
  private static final String MARK = "\uFEFF";

  private SavedText() {}

  /**
   * Reads a file.
   *
   * @throws IOException if it cannot be read, or is in another encoding; says on which line
   */
  public static String read(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    Charset charset = charsetOf(bytes);
    CharsetDecoder decoder = charset.newDecoder();
    CharBuffer text = CharBuffer.allocate(bytes.length + 1);
    CoderResult result = decoder.decode(ByteBuffer.wrap(bytes), text, true);
    text.flip();
    if (result.isError()) {
      long line = text.chars().filter(c -> c == '\n').count() + 1;
      throw new IOException(
          "line " + line + " of " + file + " is not in " + charset + "; save the file as UTF-8");
    }
    String whole = text.toString();
    return whole.startsWith(MARK) ? whole.substring(1) : whole;
  }

  /** The lines of {@link #read}. */
  public static List<String> lines(Path file) throws IOException {
    return read(file).lines().toList();
  }

  /** Without a byte-order mark, assumes that the first character is a single-byte one. */
  private static Charset charsetOf(byte[] bytes) {
    if (bytes.length < 2) {
      return StandardCharsets.UTF_8;
    }
    int first = bytes[0] & 0xff;
    int second = bytes[1] & 0xff;
    if (first == 0xff && second == 0xfe || first != 0 && second == 0) {
      return StandardCharsets.UTF_16LE;
    }
    return first == 0xfe && second == 0xff || first == 0 && second != 0
        ? StandardCharsets.UTF_16BE
        : StandardCharsets.UTF_8;
  }
}
