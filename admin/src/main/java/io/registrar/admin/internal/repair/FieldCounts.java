package io.registrar.admin.internal.repair;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How often each field occurs in a JSON value with something other than null. The elements of an
 * array count together, as in {@code lines.price}, because an edit or a set may reorder them.
 */
final class FieldCounts {
  static final FieldCounts NONE = new FieldCounts();

  private static final ObjectMapper JSON = new ObjectMapper();

  private record Count(String owner, int zeros, int others, int primitives) {}

  private final Map<String, Count> counts = new LinkedHashMap<>();

  private FieldCounts() {}

  /** What is not JSON has no fields. */
  static FieldCounts of(byte[] json) {
    try {
      FieldCounts found = new FieldCounts();
      JSON.readTree(json).properties().forEach(it -> found.add("", it.getKey(), it.getValue()));
      return found;
    } catch (IOException e) {
      return NONE;
    }
  }

  private void add(String owner, String field, JsonNode value) {
    if (value.isNull()) {
      return;
    }
    boolean primitive = value.isNumber() || value.isBoolean();
    boolean zero = primitive && value.asDouble() == 0 && !value.asBoolean();
    counts.merge(
        field,
        new Count(owner, zero ? 1 : 0, zero ? 0 : 1, primitive ? 1 : 0),
        (one, other) ->
            new Count(
                owner,
                one.zeros + other.zeros,
                one.others + other.others,
                one.primitives + other.primitives));
    if (value.isArray()) {
      value.forEach(element -> add(owner, field, element));
    }
    value.properties().forEach(it -> add(field, field + "." + it.getKey(), it.getValue()));
  }

  Stream<String> fields() {
    return counts.keySet().stream();
  }

  boolean has(String field) {
    return counts.containsKey(field);
  }

  /** How often it is 0 or false. */
  int zeros(String field) {
    return count(field).map(Count::zeros).orElse(0);
  }

  /** How often it is a number, true or false. */
  int primitives(String field) {
    return count(field).map(Count::primitives).orElse(0);
  }

  boolean hasOtherThanZero(String field) {
    return count(field).filter(it -> it.others > 0).isPresent();
  }

  /** The field that holds this one; empty at the top. */
  Optional<String> ownerOf(String field) {
    return count(field).map(Count::owner).filter(it -> !it.isEmpty());
  }

  private Optional<Count> count(String field) {
    return Optional.ofNullable(counts.get(field));
  }
}
