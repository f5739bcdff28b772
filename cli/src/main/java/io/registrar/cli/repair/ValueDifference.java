package io.registrar.cli.repair;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.cli.inspect.Cells;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows two values of a record as lines with - and +: JSON by field, anything else in hex. */
final class ValueDifference {
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
  private static final int SHOWN_BYTES = 32;

  private ValueDifference() {}

  /** Either is null if there is no record. */
  static List<String> lines(byte @Nullable [] before, byte @Nullable [] after) {
    int mismatch =
        before == null || after == null ? 0 : Math.max(0, Arrays.mismatch(before, after));
    Map<String, String> old = fields(before, mismatch);
    Map<String, String> now = fields(after, mismatch);
    List<String> lines = new ArrayList<>();
    for (String name :
        Stream.concat(old.keySet().stream(), now.keySet().stream()).distinct().toList()) {
      if (!Objects.equals(old.get(name), now.get(name))) {
        Optional.ofNullable(old.get(name)).ifPresent(text -> lines.add("- " + name + ": " + text));
        Optional.ofNullable(now.get(name)).ifPresent(text -> lines.add("+ " + name + ": " + text));
      }
    }
    return lines.stream().map(Cells::printable).toList();
  }

  private static Map<String, String> fields(byte @Nullable [] value, int from) {
    Map<String, String> fields = new LinkedHashMap<>();
    if (value == null) {
      return fields;
    }
    JsonNode json = parse(value);
    if (json.isObject() && !json.isEmpty()) {
      collect("", json, fields);
    } else {
      int to = Math.min(value.length, from + SHOWN_BYTES);
      fields.put(
          "value",
          value.length
              + " bytes, from byte "
              + from
              + ": "
              + HexFormat.of().formatHex(value, from, to)
              + (to < value.length ? "..." : ""));
    }
    return fields;
  }

  private static void collect(String prefix, JsonNode object, Map<String, String> into) {
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      JsonNode value = field.getValue();
      if (value.isObject() && !value.isEmpty()) {
        collect(prefix + field.getKey() + ".", value, into);
      } else {
        into.put(prefix + field.getKey(), value.toString());
      }
    }
  }

  private static JsonNode parse(byte[] value) {
    try {
      return JSON.readTree(value);
    } catch (IOException e) {
      return JSON.missingNode(); // an embedder's own codec need not write JSON
    }
  }
}
