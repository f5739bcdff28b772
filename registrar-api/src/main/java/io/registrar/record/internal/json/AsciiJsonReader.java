package io.registrar.record.internal.json;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/** A cursor over JSON without white space, escapes, negative numbers or text outside ASCII. */
final class AsciiJsonReader {
  /** So many decimal digits always fit a long. */
  private static final int MAX_DIGITS = 18;

  private static final int NANO_DIGITS = 9;

  /** What malformed UTF-8 is decoded to. */
  private static final int REPLACEMENT = 0xfffd;

  private final byte[] bytes;
  private int at;

  AsciiJsonReader(byte[] bytes) {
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
    int end = from;
    // Bytes outside ASCII are negative.
    while (end < bytes.length && bytes[end] >= ' ' && bytes[end] != '"' && bytes[end] != '\\') {
      end++;
    }
    at = end;
    expect('"');
    return text(from, end);
  }

  /** Unlike the other methods, takes UTF-8, and escaped quotes and backslashes. */
  String readEscapedString() throws UnusualJsonException {
    expect('"');
    byte[] plain = new byte[bytes.length - at];
    int size = 0;
    while (at < bytes.length && bytes[at] != '"') {
      boolean escaped = accept('\\');
      byte next = at < bytes.length ? bytes[at++] : 0;
      if (escaped ? next != '"' && next != '\\' : next >= 0 && next < ' ') {
        throw new UnusualJsonException();
      }
      plain[size++] = next;
    }
    expect('"');
    String text = new String(plain, 0, size, StandardCharsets.UTF_8);
    if (text.indexOf(REPLACEMENT) >= 0) {
      throw new UnusualJsonException();
    }
    return text;
  }

  long readLong() throws UnusualJsonException {
    // JSON has no leading zeros: the next read rejects a digit after this one.
    return accept('0') ? 0 : digits(1, MAX_DIGITS);
  }

  double readDouble() throws UnusualJsonException {
    int from = at;
    long whole = readLong();
    expect('.');
    long fraction = digits(1, MAX_DIGITS);
    if (at - from > 18) { // a double may be unable to hold more than 17 digits
      throw new UnusualJsonException();
    }
    if (accept('E')) {
      accept('-');
      digits(1, 2);
    } else if (fraction == 0) {
      return (double) whole;
    }
    return Double.parseDouble(text(from, at));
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
