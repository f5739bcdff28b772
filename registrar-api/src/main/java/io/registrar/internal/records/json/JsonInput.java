package io.registrar.internal.records.json;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/** A cursor over JSON as a {@link JsonOutput} spells it. */
final class JsonInput {
  /** So many decimal digits fit a long, or else make it negative. */
  private static final int MAX_DIGITS = 19;

  private static final int NANO_DIGITS = 9;

  /** What malformed UTF-8 is decoded to. */
  private static final int REPLACEMENT = 0xfffd;

  private final byte[] bytes;
  private int at;

  JsonInput(byte[] bytes) {
    this.bytes = bytes;
  }

  boolean isAtEnd() {
    return at == bytes.length;
  }

  /** Consumes the character if it comes next. */
  boolean accept(char expected) {
    if (at < bytes.length && bytes[at] == expected) {
      at++;
      return true;
    }
    return false;
  }

  /** Consumes the bytes if they come next. */
  boolean accept(byte[] expected) {
    if (expected.length > bytes.length - at) {
      return false;
    }
    for (int i = 0; i < expected.length; i++) {
      if (bytes[at + i] != expected[i]) {
        return false;
      }
    }
    at += expected.length;
    return true;
  }

  void expect(char expected) throws UnusualJsonException {
    if (!accept(expected)) {
      throw new UnusualJsonException();
    }
  }

  String readString() throws UnusualJsonException {
    expect('"');
    int from = at;
    int end = endOfAscii();
    if (end == bytes.length || bytes[end] != '"') {
      return readEscaped();
    }
    at = end + 1;
    return text(from, end);
  }

  private int endOfAscii() {
    int end = at;
    // Bytes outside ASCII are negative.
    while (end < bytes.length && bytes[end] >= ' ' && bytes[end] != '"' && bytes[end] != '\\') {
      end++;
    }
    return end;
  }

  private String readEscaped() throws UnusualJsonException {
    int end = at;
    while (end < bytes.length && bytes[end] != '"') {
      end += bytes[end] == '\\' ? 2 : 1;
    }
    if (end >= bytes.length) {
      throw new UnusualJsonException();
    }
    byte[] plain = new byte[end - at];
    int size = 0;
    while (at < end) {
      byte next = bytes[at++];
      int escape = next == '\\' ? JsonOutput.ESCAPES.indexOf(bytes[at++] & 0xff) : 0;
      if (escape < 0 || (next >= 0 && next < ' ')) {
        throw new UnusualJsonException();
      }
      plain[size++] = next == '\\' ? (byte) JsonOutput.ESCAPED.charAt(escape) : next;
    }
    at++;
    String text = new String(plain, 0, size, StandardCharsets.UTF_8);
    if (text.indexOf(REPLACEMENT) >= 0) {
      throw new UnusualJsonException();
    }
    return text;
  }

  long readLong() throws UnusualJsonException {
    // JSON has no leading zeros: the next read rejects a digit after this one.
    if (accept('0')) {
      return 0;
    }
    boolean negative = accept('-');
    long number = accept('0') ? -1 : digits(1, MAX_DIGITS);
    if (number < 0) {
      throw new UnusualJsonException();
    }
    return negative ? -number : number;
  }

  double readDouble() throws UnusualJsonException {
    int from = at;
    skipNumber();
    int end = at;
    if (end - from > 2 && end - from < 10 && bytes[from] != '-') {
      at = from;
      long whole = readLong();
      if (accept('.') && accept('0') && at == end) {
        return (double) whole;
      }
      at = end;
    }
    String text = text(from, end);
    double number = Double.parseDouble(text);
    if (!Double.toString(number).equals(text)) {
      throw new UnusualJsonException();
    }
    return number;
  }

  BigDecimal readDecimal() throws UnusualJsonException {
    int from = at;
    skipNumber();
    String text = text(from, at);
    BigDecimal number = new BigDecimal(text);
    if (Math.abs((long) number.scale()) > JsonOutput.LONGEST_NUMBER
        || !number.toString().equals(text)) {
      throw new UnusualJsonException();
    }
    return number;
  }

  private void skipNumber() {
    int end = Math.min(bytes.length, at + JsonOutput.LONGEST_NUMBER);
    while (at < end && isOfNumber(bytes[at])) {
      at++;
    }
  }

  private static boolean isOfNumber(byte next) {
    return (next >= '0' && next <= '9') || next == '.' || next == '-' || next == 'E' || next == '+';
  }

  /** Reads ISO-8601 in UTC, several times faster than {@link Instant#parse}. */
  Instant readInstant() throws UnusualJsonException {
    int year = digitsAfter('"', 4);
    int month = digitsAfter('-', 2);
    int day = digitsAfter('-', 2);
    int hour = digitsAfter('T', 2);
    int minute = digitsAfter(':', 2);
    int second = digitsAfter(':', 2);
    int nanos = 0;
    if (accept('.')) {
      int from = at;
      nanos = (int) digits(1, NANO_DIGITS);
      for (int i = at - from; i < NANO_DIGITS; i++) {
        nanos *= 10;
      }
    }
    expect('Z');
    expect('"');
    return LocalDateTime.of(year, month, day, hour, minute, second, nanos)
        .toInstant(ZoneOffset.UTC);
  }

  private int digitsAfter(char separator, int count) throws UnusualJsonException {
    expect(separator);
    return (int) digits(count, count);
  }

  private long digits(int min, int max) throws UnusualJsonException {
    int from = at;
    long number = 0;
    while (at < bytes.length && bytes[at] >= '0' && bytes[at] <= '9') {
      number = number * 10 + (bytes[at++] - '0');
    }
    if (at - from < min || at - from > max) {
      throw new UnusualJsonException();
    }
    return number;
  }

  @SuppressWarnings("deprecation") // exact for ASCII, and far less to compile than a charset
  private String text(int from, int end) {
    return new String(bytes, 0, from, end - from);
  }
}
