package io.registrar.internal.base.disk;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/** Reads text that people have saved: UTF-8, or UTF-16 with a byte-order mark. */
public final class SavedText {
  private SavedText() {}

  /**
   * The text of a file, without its byte-order mark.
   *
   * @throws IOException if it cannot be read, or is in another encoding
   */
  public static String read(Path file) throws IOException {
    try {
      return decode(Files.readAllBytes(file));
    } catch (CharacterCodingException e) {
      throw new IOException(file + " is not text in UTF-8; save it as UTF-8", e);
    }
  }

  /** The lines of {@link #read}. */
  public static List<String> lines(Path file) throws IOException {
    return read(file).lines().toList();
  }

  /**
   * The text of these bytes, without its byte-order mark.
   *
   * @throws CharacterCodingException if they are in another encoding
   */
  public static String decode(byte[] bytes) throws IOException {
    @SuppressWarnings("deprecation") // a host may have commons-io 2.11, which lacks the builder
    var in =
        new BOMInputStream(
            new ByteArrayInputStream(bytes),
            ByteOrderMark.UTF_8,
            ByteOrderMark.UTF_16LE,
            ByteOrderMark.UTF_16BE);
    Charset charset = Charset.forName(Objects.requireNonNullElse(in.getBOMCharsetName(), "UTF-8"));
    String text = charset.newDecoder().decode(ByteBuffer.wrap(in.readAllBytes())).toString();
    if (text.indexOf(0) >= 0) { // UTF-16 without a mark, and UTF-32, would pass as such text
      throw new CharacterCodingException();
    }
    return text;
  }
}
