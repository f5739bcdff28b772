package io.registrar.admin.internal.http;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Decodes UTF-8 header values, which the server delivers as one character per byte. */
final class Utf8Header {
  private Utf8Header() {}

  /** Falls back to ISO 8859-1, which some clients still send, if the bytes are not valid UTF-8. */
  static String decode(String header) {
    byte[] bytes = header.getBytes(StandardCharsets.ISO_8859_1);
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      return header;
    }
  }
}
