package io.registrar.internal.records.json;

import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The sets in which one read took objects with different JSON for one element, as it does if they
 * differ only in what another version of their type knows.
 */
final class CollapsedSets {
  /** The declared name of each set's field, by its stored array. */
  private final Map<JsonNode, String> fields = new LinkedHashMap<>();

  /** A reader that notes such sets here, where the given one fails. */
  ObjectReader notedBy(ObjectReader reader) {
    return reader.withAttribute(CollapsedSets.class, this);
  }

  /** Null unless this is a read of {@link #notedBy}. */
  static @Nullable CollapsedSets of(DeserializationContext context) {
    return (CollapsedSets) context.getAttribute(CollapsedSets.class);
  }

  void add(JsonNode stored, String field) {
    fields.putIfAbsent(stored, field);
  }

  Optional<String> firstField() {
    return fields.values().stream().findFirst();
  }

  /**
   * The field of this array, if it is such a set.
   *
   * @param stored a part of {@link UnknownFields#tree}, whose fractions are still text
   */
  Optional<String> fieldOf(JsonNode stored, ObjectMapper mapper) throws IOException {
    return fields.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(fields.get(mapper.readTree(mapper.writeValueAsBytes(stored))));
  }

  /** As {@link #fieldOf}, for the first such set at any depth of this part. */
  Optional<String> fieldWithin(JsonNode stored, ObjectMapper mapper) throws IOException {
    Optional<String> field = stored.isArray() ? fieldOf(stored, mapper) : Optional.empty();
    Iterator<JsonNode> parts = stored.elements();
    while (!fields.isEmpty() && field.isEmpty() && parts.hasNext()) {
      field = fieldWithin(parts.next(), mapper);
    }
    return field;
  }
}
