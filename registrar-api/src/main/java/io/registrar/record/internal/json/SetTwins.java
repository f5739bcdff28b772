package io.registrar.record.internal.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Finds, for each element that was put, its counterpart in a set, whose order tells nothing. */
final class SetTwins {
  /** Beyond this many, a search among the rest would hold up the writer. */
  private static final int MOST_SEARCHED = 50;

  private SetTwins() {}

  /** Pairs by {@code equals}, then by JSON. An element without a counterpart gets null. */
  static void pair(
      Collection<?> put,
      Set<?> other,
      Differences differences,
      BiConsumer<Object, @Nullable Object> pairs) {
    Map<Object, Object> free = new HashMap<>();
    other.forEach(one -> free.put(one, one));
    List<Object> unequal = new ArrayList<>();
    for (Object one : put) {
      Object twin = free.remove(one);
      if (twin != null) {
        pairs.accept(one, twin);
      } else if (one != null) {
        unequal.add(one);
      }
    }
    if (unequal.isEmpty()) {
      return;
    }
    Map<JsonNode, Object> byJson = new HashMap<>();
    free.values().forEach(one -> byJson.put(differences.json(one), one));
    int searched = 0;
    for (Object one : unequal) {
      JsonNode json = differences.json(one);
      Object twin = byJson.get(json);
      if (twin != null) {
        pairs.accept(one, twin);
      } else if (searched++ < MOST_SEARCHED) {
        pairs.accept(one, partOf(json, byJson));
      }
    }
  }

  private static @Nullable Object partOf(JsonNode whole, Map<JsonNode, Object> candidates) {
    for (Map.Entry<JsonNode, Object> candidate : candidates.entrySet()) {
      if (contains(whole, candidate.getKey())) {
        return candidate.getValue();
      }
    }
    return null;
  }

  /** Whether the part lacks only fields. An array may be a set, in another order. */
  private static boolean contains(JsonNode whole, JsonNode part) {
    if (part.isObject()) {
      return part.properties().stream()
          .allMatch(field -> contains(whole.path(field.getKey()), field.getValue()));
    }
    if (!part.isArray() || whole.size() != part.size()) {
      return whole.equals(part);
    }
    List<JsonNode> elements = new ArrayList<>();
    whole.forEach(elements::add);
    for (JsonNode one : part) {
      if (elements.stream().noneMatch(it -> contains(it, one))) {
        return false;
      }
    }
    return true;
  }
}
