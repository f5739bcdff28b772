package io.registrar.spring.comparison;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Packs, unpacks and abridges a body. */
final class Bytes {
  private Bytes() {}

  static byte[] packed(byte[] plain) {
    var packed = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(packed)) {
      out.write(plain);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return packed.toByteArray();
  }

  static byte[] unpacked(byte[] packed) throws IOException {
    try (var in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
      return in.readAllBytes();
    }
  }

  static String abridged(byte[] bytes) {
    return abridged(new String(bytes, ISO_8859_1));
  }

  /** The length, a hash of the whole, and the beginning. */
  static String abridged(String text) {
    var hash = new CRC32();
    hash.update(text.getBytes(UTF_8));
    String beginning = text.substring(0, Math.min(160, text.length())).replaceAll("[^ -~]", "?");
    return text.length() + " #" + Long.toHexString(hash.getValue()) + " " + beginning;
  }
}
