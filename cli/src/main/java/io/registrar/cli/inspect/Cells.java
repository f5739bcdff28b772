package io.registrar.cli.inspect;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** [Internal] Formats the fields of a record of any kind as table cells. */
public final class Cells {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int SHOWN_BYTES = 32;

  private Cells() {}

  /** The cells by field name, in field order, with the id first. */
  static Map<String, String> of(StoredRecord record) {
    Map<String, String> cells = new LinkedHashMap<>();
    cells.put("id", printable(record.key().id()));
    JsonNode value = read(record.value());
    if (value != null && value.isObject()) {
      value
          .properties()
          .forEach(field -> cells.putIfAbsent(field.getKey(), text(field.getValue())));
    } else {
      cells.put("value", value == null ? bytes(record.value()) : text(value));
    }
    return cells;
  }

  private static @Nullable JsonNode read(byte[] value) {
    try {
      JsonNode node = JSON.readTree(value);
      return node.isMissingNode() ? null : node;
    } catch (JsonProcessingException e) {
      return null; // an embedder's own codec need not write JSON
    } catch (IOException e) {
      throw new IllegalStateException("bytes in memory cannot be read", e);
    }
  }

  private static String text(JsonNode value) {
    return value.isTextual()
        ? printable(value.asText())
        : value.isContainerNode() && value.isEmpty() ? "-" : printable(value.toString());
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
