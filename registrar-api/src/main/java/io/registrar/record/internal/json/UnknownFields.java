package io.registrar.record.internal.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/**
 * Preserves unknown fields and values from a later release, such as a new constant of an enum that
 * has a fallback, when a record is rewritten.
 *
 * <p>A value whose known part is unchanged keeps its stored form. A field is unknown if decoding
 * and re-encoding drops it. An array element whose known part is unchanged keeps its unknown data
 * wherever it moves; a changed element inherits that of the previous element at its index. Nothing
 * passes from one subtype to another, in which the same name may mean something else.
 */
final class UnknownFields {
  private final Variants variants;

  UnknownFields(Variants variants) {
    this.variants = variants;
  }

  /**
   * Merges the unknown data of the previous JSON into the new JSON.
   *
   * @param now what this program writes now
   * @param before the stored JSON
   * @param knownBefore what this program would have written for {@code before}
   */
  JsonNode keep(JsonNode now, JsonNode before, JsonNode knownBefore) {
    if (variants.differ(now, knownBefore)) {
      return now;
    }
    if (now.equals(knownBefore)) {
      return before;
    }
    if (now instanceof ObjectNode fields && before.isObject() && knownBefore.isObject()) {
      keepInObject(fields, before, knownBefore);
    } else if (now instanceof ArrayNode elements && before.isArray() && knownBefore.isArray()) {
      keepInArray(elements, before, knownBefore);
    }
    return now;
  }

  private void keepInObject(ObjectNode now, JsonNode before, JsonNode knownBefore) {
    for (Map.Entry<String, JsonNode> field : before.properties()) {
      JsonNode known = knownBefore.get(field.getKey());
      JsonNode current = now.get(field.getKey());
      if (known == null) {
        if (current == null && !field.getValue().isNull()) {
          now.set(field.getKey(), field.getValue());
        }
      } else if (current != null) {
        now.set(field.getKey(), keep(current, field.getValue(), known));
      }
    }
  }

  private void keepInArray(ArrayNode now, JsonNode before, JsonNode knownBefore) {
    if (before.size() != knownBefore.size()) {
      ReadElements.keepCollapsed(now, before, knownBefore);
      return;
    }
    int[] origin = ReadElements.origins(before, knownBefore);
    boolean[] matched = new boolean[before.size()];
    int[] source = new int[now.size()];
    for (int i = 0; i < now.size(); i++) {
      source[i] = unchanged(now.get(i), i, knownBefore, matched);
      if (source[i] >= 0) {
        matched[source[i]] = true;
      }
    }
    for (int i = 0; i < now.size(); i++) {
      int from = source[i] >= 0 ? source[i] : i < matched.length && !matched[i] ? i : -1;
      if (from >= 0) {
        now.set(i, keep(now.get(i), before.get(origin[from]), knownBefore.get(from)));
      }
    }
  }

  private static int unchanged(JsonNode element, int at, JsonNode knownBefore, boolean[] matched) {
    if (at < matched.length && !matched[at] && knownBefore.get(at).equals(element)) {
      return at;
    }
    for (int i = 0; i < matched.length; i++) {
      if (!matched[i] && knownBefore.get(i).equals(element)) {
        return i;
      }
    }
    return -1;
  }
}
