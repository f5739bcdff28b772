package io.registrar.cli.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** [Internal] Formats the fields of a record of any kind as table cells. */
public final class Cells {
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CHARSET_DETECTION)
          .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
          .build();
  private static final int SHOWN_BYTES = 32;

  private Cells() {}

  /** The cells by field name, in field order, with the id first. */
  static Map<String, String> of(StoredRecord record) {
    Map<String, String> cells = new LinkedHashMap<>();
    cells.put("id", printable(record.key().id()));
    byte[] value = record.value();
    try (JsonParser json = JSON.createParser(value)) {
      JsonToken first = json.nextToken();
      if (first == JsonToken.START_OBJECT) {
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
          json.nextToken();
          cells.putIfAbsent(printable(name), text(json, value));
        }
      } else {
        cells.put("value", first == null ? bytes(value) : text(json, value));
      }
    } catch (IOException e) { // an embedder's own codec need not write JSON
      cells.keySet().retainAll(Set.of("id"));
      cells.put("value", bytes(value));
    }
    return cells;
  }

  /** An object or an array is shown as it is stored. */
  private static String text(JsonParser json, byte[] stored) throws IOException {
    if (json.currentToken().isScalarValue()) {
      return printable(json.getText());
    }
    int start = (int) json.currentTokenLocation().getByteOffset();
    int length = (int) json.skipChildren().currentLocation().getByteOffset() - start;
    return length == 2 ? "-" : printable(new String(stored, start, length, UTF_8));
  }

  private static String bytes(byte[] value) {
    int shown = Math.min(value.length, SHOWN_BYTES);
    return value.length
        + " bytes"
        + (shown == 0 ? "" : ": " + HexFormat.of().formatHex(value, 0, shown))
        + (shown < value.length ? "..." : "");
  }

  /** Escapes what could send a terminal an escape sequence, or reverse the text beside it. */
  public static String printable(String text) {
    StringBuilder shown = new StringBuilder(0);
    int from = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Character.isISOControl(c)
          || (c >= 0x202a && c <= 0x202e)
          || (c >= 0x2066 && c <= 0x2069)) {
        shown.append(text, from, i).append(String.format(Locale.ROOT, "\\u%04x", (int) c));
        from = i + 1;
      }
    }
    return from == 0 ? text : shown.append(text, from, text.length()).toString();
  }
}
