package io.registrar.record.internal.json;

import java.util.Arrays;

/** A buffer for JSON whose text is printable ASCII. */
final class AsciiJsonWriter {
  private static final int INITIAL_BYTES = 384;

  /** From here on {@link Double#toString} writes an exponent. */
  private static final double EXPONENT_FROM = 1e7;

  private byte[] bytes = new byte[INITIAL_BYTES];
  private int size;

  void write(char punctuation) {
    reserve(1);
    bytes[size++] = (byte) punctuation;
  }

  void write(byte[] json) {
    reserve(json.length);
    System.arraycopy(json, 0, bytes, size, json.length);
    size += json.length;
  }

  void writeString(String text) throws UnusualJsonException {
    write('"');
    writeUnquoted(text);
    write('"');
  }

  /** As {@link #writeString}, but escapes quotes and backslashes instead of declining them. */
  void writeEscapedString(String text) throws UnusualJsonException {
    write('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c > '~') {
        throw new UnusualJsonException();
      } else if (c == '"' || c == '\\') {
        write('\\');
      }
      write(c);
    }
    write('"');
  }

  void writeDouble(double number) throws UnusualJsonException {
    if (number > 0 && number < EXPONENT_FROM && number == (int) number) {
      writeUnquoted(Integer.toString((int) number));
      writeUnquoted(".0");
    } else if (Double.isFinite(number)) {
      writeUnquoted(Double.toString(number));
    } else {
      throw new UnusualJsonException();
    }
  }

  void writeUnquoted(String text) throws UnusualJsonException {
    reserve(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c > '~' || c == '"' || c == '\\') {
        throw new UnusualJsonException();
      }
      bytes[size + i] = (byte) c;
    }
    size += text.length();
  }

  byte[] toBytes() {
    return Arrays.copyOf(bytes, size);
  }

  private void reserve(int more) {
    if (more > bytes.length - size) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
    }
  }
}
