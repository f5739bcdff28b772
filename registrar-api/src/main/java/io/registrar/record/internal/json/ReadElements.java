package io.registrar.record.internal.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Matches the elements of a stored array with their decoded counterparts. A list preserves order; a
 * set reorders elements and collapses those that decode to equal values.
 */
final class ReadElements {
  private ReadElements() {}

  /**
   * For each element that was read, the index of the stored one that it was read from: the same
   * index, unless another resembles it more.
   */
  static int[] origins(JsonNode stored, JsonNode read) {
    int[] origins = new int[read.size()];
    Arrays.fill(origins, -1);
    boolean[] taken = new boolean[read.size()];
    for (int i = 0; i < origins.length; i++) {
      if (resemblance(stored.get(i), read.get(i)) == weight(read.get(i))) {
        origins[i] = i;
        taken[i] = true;
      }
    }
    for (int i = 0; i < origins.length; i++) {
      if (origins[i] < 0) {
        origins[i] = mostAlike(stored, read.get(i), i, taken);
        taken[origins[i]] = true;
      }
    }
    return origins;
  }

  private static int mostAlike(JsonNode stored, JsonNode element, int at, boolean[] taken) {
    int best = taken[at] ? -1 : at;
    int most = taken[at] ? -1 : resemblance(stored.get(at), element);
    for (int i = 0; i < taken.length; i++) {
      int alike = taken[i] ? -1 : resemblance(stored.get(i), element);
      if (alike > most) {
        best = i;
        most = alike;
      }
    }
    return best;
  }

  /** The number of decoded fields that equal the stored ones. */
  private static int resemblance(JsonNode stored, JsonNode read) {
    if (!read.isObject()) {
      return read.equals(stored) ? 1 : 0;
    }
    int alike = 0;
    for (Map.Entry<String, JsonNode> field : read.properties()) {
      alike += field.getValue().equals(stored.get(field.getKey())) ? 1 : 0;
    }
    return alike;
  }

  private static int weight(JsonNode read) {
    return read.isObject() ? read.size() : 1;
  }

  /**
   * Preserves unknown values that a set collapsed into one placeholder, such as an enum's default
   * constant, for as long as the placeholder remains.
   */
  static void keepCollapsed(ArrayNode now, JsonNode stored, JsonNode read) {
    List<JsonNode> unknown = missing(stored, read);
    List<JsonNode> standIns = missing(read, stored);
    if (standIns.size() != 1 || standIns.get(0).isContainerNode()) {
      return; // the type dropped elements for another reason
    }
    for (int i = 0; i < now.size(); i++) {
      if (now.get(i).equals(standIns.get(0))) {
        now.remove(i);
        for (JsonNode element : unknown) {
          now.insert(i++, element);
        }
        return;
      }
    }
  }

  private static List<JsonNode> missing(JsonNode of, JsonNode in) {
    Set<JsonNode> there = new HashSet<>();
    in.forEach(there::add);
    List<JsonNode> missing = new ArrayList<>();
    for (JsonNode element : of) {
      if (!there.contains(element)) {
        missing.add(element);
      }
    }
    return missing;
  }
}
