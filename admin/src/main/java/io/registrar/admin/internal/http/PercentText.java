package io.registrar.admin.internal.http;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Decodes percent-encoded text exactly once. Invalid UTF-8 is rejected, because substituting a
 * replacement character would produce a different id.
 */
public final class PercentText {
  private PercentText() {}

  /** A name or value of a query; {@code +} is a space. */
  public static String ofQuery(String raw) {
    return ofPath(raw.replace('+', ' '));
  }

  /** Percent-encodes only the non-ASCII characters of a URI, for use in a header. */
  public static String ofHeader(String raw) {
    StringBuilder ascii = new StringBuilder(raw.length());
    for (byte octet : raw.getBytes(StandardCharsets.UTF_8)) {
      if (octet < 0) {
        ascii.append('%').append(HexFormat.of().withUpperCase().toHexDigits(octet));
      } else {
        ascii.append((char) octet);
      }
    }
    return ascii.toString();
  }

  /** A segment of a path; {@code +} is a plus. */
  public static String ofPath(String raw) {
    byte[] in = raw.getBytes(StandardCharsets.UTF_8);
    ByteBuffer out = ByteBuffer.allocate(in.length);
    for (int i = 0; i < in.length; i++) {
      if (in[i] == '%') {
        out.put(octet(raw, in, i));
        i += 2;
      } else {
        out.put(in[i]);
      }
    }
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(out.flip()).toString();
    } catch (CharacterCodingException e) {
      throw RequestException.malformed(
          "'" + raw + "' is not the percent-encoding of text in UTF-8");
    }
  }

  private static byte octet(String raw, byte[] in, int percent) {
    int high = percent + 2 < in.length ? Character.digit(in[percent + 1], 16) : -1;
    int low = percent + 2 < in.length ? Character.digit(in[percent + 2], 16) : -1;
    if (high < 0 || low < 0) {
      throw RequestException.malformed(
          "in '" + raw + "' a % is not followed by two hexadecimal digits; write a percent as %25");
    }
    return (byte) (high << 4 | low);
  }
}
