package io.registrar.internal.records.json;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.type.WritableTypeId;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Knows which subtype each object in some JSON trees stands for. The JSON alone does not tell,
 * because a type's id can have any name and place, or be left to deduction. Nor does it tell which
 * arrays are sets, and which of those hold an enum's default constant.
 */
final class Variants {
  /** The field that names an object's subtype; no stored text can have one of this name. */
  private static final String MARK = "\0variant";

  /**
   * A set is written as a pair: its array, and an object with this field. That holds an index in
   * {@link #constants}, or -1. A mark within the array would keep it from being sorted.
   */
  private static final String SET = "\0set";

  /** What a generator holds as the current value while it writes such a pair. */
  private record Pair(int constant) {}

  private final JsonMapping mapping;
  private final ObjectWriter listing;
  private final Map<JsonNode, JsonNode> ids = new IdentityHashMap<>();
  private final List<Enum<?>> constants = new ArrayList<>();
  private final Map<JsonNode, Integer> sets = new IdentityHashMap<>();
  private boolean hasObjectIds;

  Variants(JsonMapping mapping, Class<?> type) {
    this.mapping = mapping;
    listing = mapping.listing().writerFor(type);
  }

  /** The value's JSON, with the tables of {@link FieldAliases}. */
  JsonNode tree(@Nullable Object value) throws IOException {
    byte[] marked = SortingGenerator.write(listing, value, Marking::new);
    return takeMarks(UnknownFields.tree(mapping.mapper(), marked));
  }

  private JsonNode takeMarks(JsonNode node) {
    if (node.path(1).has(SET)) {
      sets.put(node.get(0), node.get(1).path(SET).intValue());
      return takeMarks(node.get(0));
    }
    if (node instanceof ObjectNode object) {
      if (object.has(MARK)) {
        ids.put(node, object.remove(MARK));
      }
      object.properties().forEach(field -> field.setValue(takeMarks(field.getValue())));
    } else if (node instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        array.set(i, takeMarks(array.get(i)));
      }
    }
    return node;
  }

  boolean isSet(JsonNode array) {
    return sets.containsKey(array);
  }

  /** If this array is a set that holds a default constant, a test for what is read as that. */
  Optional<Predicate<JsonNode>> readsAsDefault(JsonNode array) {
    int index = sets.getOrDefault(array, -1);
    return index < 0 ? Optional.empty() : Optional.of(it -> readsAs(it, constants.get(index)));
  }

  private boolean readsAs(JsonNode element, Enum<?> constant) {
    try {
      return constant.equals(mapping.mapper().treeToValue(element, constant.getDeclaringClass()));
    } catch (JsonProcessingException e) {
      return false; // the field has a form of its own, of which the enum knows nothing
    }
  }

  private static boolean isDefault(Enum<?> constant) {
    return Stream.of(constant.getDeclaringClass().getFields())
        .filter(field -> field.getName().equals(constant.name()))
        .anyMatch(field -> field.isAnnotationPresent(JsonEnumDefaultValue.class));
  }

  /** Whether a value has objects with {@code @JsonIdentityInfo}. */
  boolean hasObjectIds() {
    return hasObjectIds;
  }

  boolean differ(JsonNode one, JsonNode other) {
    return !Objects.equals(ids.get(one), ids.get(other));
  }

  private final class Marking extends JsonGeneratorDelegate {
    Marking(JsonGenerator json) {
      super(json, false);
    }

    @Override
    public WritableTypeId writeTypePrefix(WritableTypeId type) throws IOException {
      WritableTypeId written = delegate.writeTypePrefix(type);
      if (type.valueShape == JsonToken.START_OBJECT && !(type.forValue instanceof Map)) {
        writeStringField(
            MARK, String.valueOf(type.id != null ? type.id : type.forValue.getClass()));
      }
      return written;
    }

    @Override
    public boolean canWriteObjectId() {
      hasObjectIds = true;
      return super.canWriteObjectId();
    }

    @Override
    public void writeStartObject(@Nullable Object value) throws IOException {
      super.writeStartObject(value);
      if (value != null && isDeduced(value.getClass())) {
        writeStringField(MARK, value.getClass().getName());
      }
    }

    @Override
    public void writeStartArray(@Nullable Object value) throws IOException {
      if (value instanceof Set<?> set) {
        super.writeStartArray(new Pair(defaultIn(set)));
      }
      super.writeStartArray(value);
    }

    @Override
    public void writeStartArray(@Nullable Object value, int size) throws IOException {
      writeStartArray(value);
    }

    @Override
    public void writeEndArray() throws IOException {
      super.writeEndArray();
      if (getOutputContext().getCurrentValue() instanceof Pair pair) {
        writeStartObject();
        writeNumberField(SET, pair.constant);
        writeEndObject();
        super.writeEndArray();
      }
    }

    /** Equal sets get equal marks, because a set around them is sorted by their text. */
    private int defaultIn(Set<?> set) {
      for (Object element : set) {
        if (element instanceof Enum<?> constant && isDefault(constant)) {
          if (!constants.contains(constant)) {
            constants.add(constant);
          }
          return constants.indexOf(constant);
        }
      }
      return -1;
    }

    private boolean isDeduced(Class<?> type) {
      JsonTypeInfo info =
          mapping
              .mapper()
              .getSerializationConfig()
              .introspectClassAnnotations(type)
              .getClassAnnotations()
              .get(JsonTypeInfo.class);
      return info != null && info.use() == JsonTypeInfo.Id.DEDUCTION;
    }
  }
}
