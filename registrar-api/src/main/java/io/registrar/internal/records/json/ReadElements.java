package io.registrar.internal.records.json;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Compares the elements of arrays, and keeps those that a set has read as one placeholder. */
final class ReadElements {
  private record Bag(Map<Object, Long> counts) {}

  private ReadElements() {}

  /** A key that is equal for equal JSON, whatever the order of its objects and of these arrays. */
  static Object key(JsonNode node, Predicate<JsonNode> isUnordered) {
    if (node.isObject()) {
      Map<String, Object> fields = new HashMap<>();
      node.properties().forEach(it -> fields.put(it.getKey(), key(it.getValue(), isUnordered)));
      return fields;
    } else if (!node.isArray()) {
      return node;
    }
    List<Object> elements = keys(node, isUnordered);
    return isUnordered.test(node)
        ? new Bag(elements.stream().collect(groupingBy(it -> it, counting())))
        : elements;
  }

  /** The {@link #key} of each element. */
  static List<Object> keys(JsonNode array, Predicate<JsonNode> isUnordered) {
    List<Object> keys = new ArrayList<>();
    array.forEach(element -> keys.add(key(element, isUnordered)));
    return keys;
  }

  /**
   * Preserves the stored constants that a set read as its enum's default constant, for as long as
   * it holds that constant.
   *
   * @return whether any stored element is read as that constant
   */
  static boolean keepConstants(ArrayNode now, JsonNode stored, Predicate<JsonNode> readsAsDefault) {
    List<JsonNode> constants = new ArrayList<>();
    stored.forEach(constants::add);
    constants.removeIf(readsAsDefault.negate());
    if (!constants.isEmpty()) {
      replace(now, readsAsDefault, constants);
    }
    return !constants.isEmpty();
  }

  /**
   * Preserves unknown values that a set collapsed into one placeholder which the type does not
   * declare, such as the fallback of a creator, for as long as the placeholder remains.
   */
  static void keepCollapsed(ArrayNode now, JsonNode stored, JsonNode read) {
    List<JsonNode> standIns = missing(read, stored);
    // Otherwise the type dropped elements for another reason.
    if (standIns.size() == 1 && !standIns.get(0).isContainerNode()) {
      replace(now, standIns.get(0)::equals, missing(stored, read));
    }
  }

  private static void replace(ArrayNode now, Predicate<JsonNode> standIn, List<JsonNode> stored) {
    for (int i = 0; i < now.size(); i++) {
      if (standIn.test(now.get(i))) {
        now.remove(i);
        for (JsonNode element : stored) {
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
