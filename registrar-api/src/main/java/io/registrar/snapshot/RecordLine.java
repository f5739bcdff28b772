package io.registrar.snapshot;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.registrar.internal.base.message.Causes;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/**
 * Encodes a record losslessly as one line of JSON: {@code {"kind":"agent","id":"a1","json":...}}
 * with the stored text verbatim if that is single-line JSON, and otherwise {@code "base64":"..."}.
 */
final class RecordLine {
  private static final JsonFactory JSON = new JsonFactory();
  private static final byte[] KIND = utf8("{\"kind\":\"");
  private static final byte[] ID = utf8("\",\"id\":\"");
  private static final byte[] AS_JSON = utf8("\",\"json\":");
  private static final byte[] AS_BASE64 = utf8("\",\"base64\":\"");

  private RecordLine() {}

  /** The line, including its newline. */
  static byte[] write(StoredRecord record) {
    byte[] value = record.value();
    ByteArrayOutputStream line = new ByteArrayOutputStream(value.length + 128);
    line.writeBytes(KIND);
    line.writeBytes(utf8(record.key().kind()));
    line.writeBytes(ID);
    line.writeBytes(JsonStringEncoder.getInstance().quoteAsUTF8(record.key().id()));
    if (CompactJson.matches(value) || isOneLineOfJson(value)) {
      line.writeBytes(AS_JSON);
      line.writeBytes(value);
    } else {
      line.writeBytes(AS_BASE64);
      line.writeBytes(Base64.getEncoder().encode(value));
      line.write('"');
    }
    line.write('}');
    line.write('\n');
    return line.toByteArray();
  }

  /**
   * Reads a line as {@link #write} writes it.
   *
   * @param line without its newline
   * @throws IllegalArgumentException if it is malformed; the message says why
   */
  static StoredRecord read(byte[] line) {
    // Setting a parser up takes longer than all the rest, and most keys need none.
    int kindEnd = endOfPlainText(line, 0, KIND);
    int idEnd = kindEnd < 0 ? -1 : endOfPlainText(line, kindEnd, ID);
    if (idEnd < 0) {
      return parse(line);
    }
    RecordKey key =
        new RecordKey(ascii(line, KIND.length, kindEnd), ascii(line, kindEnd + ID.length, idEnd));
    return new StoredRecord(key, value(line, idEnd));
  }

  /** The closing quotation mark after this opening and ASCII without escapes, or else -1. */
  private static int endOfPlainText(byte[] line, int from, byte[] opening) {
    if (startsWith(line, from, opening)) {
      // Bytes outside ASCII are negative.
      for (int at = from + opening.length;
          at < line.length && line[at] >= ' ' && line[at] != '\\';
          at++) {
        if (line[at] == '"') {
          return at;
        }
      }
    }
    return -1;
  }

  private static String ascii(byte[] line, int from, int end) {
    return new String(line, from, end - from, StandardCharsets.ISO_8859_1);
  }

  /** As {@link #read}, for any key. */
  static StoredRecord parse(byte[] line) {
    try (JsonParser parser = JSON.createParser(line)) {
      require(parser.nextToken() == JsonToken.START_OBJECT);
      require("kind".equals(parser.nextFieldName()));
      String kind = parser.nextTextValue();
      require("id".equals(parser.nextFieldName()));
      String id = parser.nextTextValue();
      require(kind != null && id != null);
      int end = Math.toIntExact(parser.currentLocation().getByteOffset()) - 1;
      return new StoredRecord(new RecordKey(kind, id), value(line, end));
    } catch (IOException e) {
      throw new IllegalArgumentException("it is not JSON: " + Causes.message(e), e);
    }
  }

  /** What follows the id, from its closing quotation mark on. */
  private static byte[] value(byte[] line, int from) {
    int last = line.length - 1;
    if (startsWith(line, from, AS_JSON)) {
      return Arrays.copyOfRange(line, from + AS_JSON.length, last);
    }
    require(startsWith(line, from, AS_BASE64));
    return Base64.getDecoder().decode(Arrays.copyOfRange(line, from + AS_BASE64.length, last - 1));
  }

  private static boolean startsWith(byte[] line, int from, byte[] text) {
    int end = from + text.length;
    return end < line.length && Arrays.equals(line, from, end, text, 0, text.length);
  }

  private static void require(boolean condition) {
    if (!condition) {
      throw new IllegalArgumentException("it is not a record with a kind, an id and a value");
    }
  }

  static boolean isOneLineOfJson(byte[] value) {
    for (byte each : value) {
      if (each == '\n') {
        return false;
      }
    }
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(value)).toString();
      try (JsonParser parser = JSON.createParser(text)) {
        if (parser.nextToken() == null) {
          return false;
        }
        parser.skipChildren();
        return parser.nextToken() == null;
      }
    } catch (CharacterCodingException e) {
      return false; // not UTF-8, so not JSON
    } catch (IOException e) {
      return false;
    }
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
