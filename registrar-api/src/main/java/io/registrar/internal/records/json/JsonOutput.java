package io.registrar.internal.records.json;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;

/** A buffer for JSON in UTF-8, spelled as Jackson spells it. */
final class JsonOutput {
  /** The characters that have a short escape, and the letters of those. */
  static final String ESCAPED = "\"\\\b\t\n\f\r";

  static final String ESCAPES = "\"\\btnfr";

  /** Far below Jackson's limit on the length of a number. */
  static final int LONGEST_NUMBER = 100;

  /** Some versions of Jackson escape a surrogate pair that spans two parts of a longer text. */
  private static final int LONGEST_WITH_PAIRS = 500;

  /** From here on {@link Double#toString} writes an exponent. */
  private static final double EXPONENT_FROM = 1e7;

  private static final long FIRST_SECOND_OF_10000 = 253_402_300_800L;

  /** Whether each binding is to return what its bytes decode to. */
  final boolean rebuilding;

  private byte[] bytes;
  private int size;

  JsonOutput(int capacity, boolean rebuilding) {
    this.bytes = new byte[capacity];
    this.rebuilding = rebuilding;
  }

  /** A name in quotes, between two texts in ASCII. Declines one that is not plain ASCII itself. */
  static byte[] quoted(String before, String text, String after) throws UnusualJsonException {
    JsonOutput out = new JsonOutput(0, false);
    out.writeAscii(before);
    out.writeString(text);
    out.writeAscii(after);
    if (out.size != before.length() + text.length() + 2 + after.length()) {
      throw new UnusualJsonException(); // Jackson prepares names by other rules than values
    }
    return out.toBytes();
  }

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
    int length = text.length();
    reserve(length + 2);
    byte[] to = bytes;
    int start = size + 1;
    to[size] = '"';
    int i = 0;
    for (; i < length; i++) {
      char c = text.charAt(i);
      if (c < ' ' || c > 0x7f || c == '"' || c == '\\') {
        break;
      }
      to[start + i] = (byte) c;
    }
    size = start + i;
    if (i < length) {
      writeRest(text, i);
    }
    write('"');
  }

  private void writeRest(String text, int from) throws UnusualJsonException {
    for (int i = from; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c == '"' || c == '\\') {
        int escape = ESCAPED.indexOf(c);
        if (escape < 0) {
          throw new UnusualJsonException();
        }
        write('\\');
        write(ESCAPES.charAt(escape));
      } else if (c < 0x80) {
        write(c);
      } else if (c < 0x800) {
        write((char) (0xc0 | (c >> 6)));
        write((char) (0x80 | (c & 0x3f)));
      } else if (!Character.isSurrogate(c)) {
        write((char) (0xe0 | (c >> 12)));
        write((char) (0x80 | ((c >> 6) & 0x3f)));
        write((char) (0x80 | (c & 0x3f)));
      } else if (text.length() <= LONGEST_WITH_PAIRS && text.codePointAt(i) > Character.MAX_VALUE) {
        write(text.substring(i, i + 2).getBytes(StandardCharsets.UTF_8));
        i++;
      } else {
        throw new UnusualJsonException();
      }
    }
  }

  void writeLong(long number) {
    if (number < 0) {
      writeAscii(Long.toString(number));
      return;
    }
    int digits = 1;
    for (long rest = number; rest >= 10; rest /= 10) {
      digits++;
    }
    writeDigits(number, digits);
  }

  void writeDouble(double number) throws UnusualJsonException {
    if (number > 0 && number < EXPONENT_FROM && number == (int) number) {
      writeLong((int) number);
      write('.');
      write('0');
    } else if (Double.isFinite(number)) {
      writeAscii(Double.toString(number));
    } else {
      throw new UnusualJsonException();
    }
  }

  void writeDecimal(BigDecimal number) throws UnusualJsonException {
    String text = number.toString();
    if (text.length() > LONGEST_NUMBER || Math.abs((long) number.scale()) > LONGEST_NUMBER) {
      throw new UnusualJsonException();
    }
    writeAscii(text);
  }

  /** Writes ISO-8601 in UTC, several times faster than {@link Instant#toString}. */
  void writeInstant(Instant instant) throws UnusualJsonException {
    if (instant.getEpochSecond() < 0 || instant.getEpochSecond() >= FIRST_SECOND_OF_10000) {
      throw new UnusualJsonException();
    }
    LocalDateTime time = LocalDateTime.ofEpochSecond(instant.getEpochSecond(), 0, ZoneOffset.UTC);
    digitsAfter('"', time.getYear(), 4);
    digitsAfter('-', time.getMonthValue(), 2);
    digitsAfter('-', time.getDayOfMonth(), 2);
    digitsAfter('T', time.getHour(), 2);
    digitsAfter(':', time.getMinute(), 2);
    digitsAfter(':', time.getSecond(), 2);
    int fraction = instant.getNano();
    int digits = 9;
    for (; fraction > 0 && fraction % 1000 == 0; fraction /= 1000) {
      digits -= 3;
    }
    if (fraction > 0) {
      digitsAfter('.', fraction, digits);
    }
    write('Z');
    write('"');
  }

  int size() {
    return size;
  }

  byte[] toBytes() {
    return Arrays.copyOf(bytes, size);
  }

  private void digitsAfter(char separator, int number, int count) {
    write(separator);
    writeDigits(number, count);
  }

  private void writeDigits(long number, int count) {
    reserve(count);
    long rest = number;
    for (int i = size + count - 1; i >= size; i--, rest /= 10) {
      bytes[i] = (byte) ('0' + rest % 10);
    }
    size += count;
  }

  private void writeAscii(String text) {
    write(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  private void reserve(int more) {
    if (more > bytes.length - size) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
    }
  }
}
