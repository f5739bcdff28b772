package io.registrar.record.internal.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.type.WritableTypeId;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.IOException;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Knows which subtype each object in some JSON trees stands for. The JSON alone does not tell,
 * because a type's id can have any name and place, or be left to deduction.
 */
final class Variants {
  private final JsonMapping mapping;
  private final Map<JsonNode, Object> ids = new IdentityHashMap<>();

  Variants(JsonMapping mapping) {
    this.mapping = mapping;
  }

  /** Writes the value once more, to learn the subtypes in its tree. */
  void learn(JsonNode tree, @Nullable Object value, ObjectWriter writer) throws IOException {
    try (JsonGenerator json = new Learning(JsonMapping.discarding(writer), tree)) {
      writer.writeValue(json, value);
    }
  }

  boolean differ(JsonNode one, JsonNode other) {
    return !Objects.equals(ids.get(one), ids.get(other));
  }

  private final class Learning extends JsonGeneratorDelegate {
    private final JsonNode tree;

    Learning(JsonGenerator json, JsonNode tree) {
      super(json, false);
      this.tree = tree;
    }

    @Override
    public WritableTypeId writeTypePrefix(WritableTypeId type) throws IOException {
      WritableTypeId written = super.writeTypePrefix(type);
      if (type.valueShape.isStructStart()) {
        note(type.id);
      }
      return written;
    }

    @Override
    public void writeStartObject(@Nullable Object value) throws IOException {
      super.writeStartObject(value);
      if (value != null && isDeduced(value.getClass())) {
        note(value.getClass());
      }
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

    /** For the object or array that has just begun. */
    private void note(@Nullable Object id) {
      JsonPointer at = getOutputContext().getParent().pathAsPointer();
      JsonNode node = tree.at(at);
      if (id != null && node.isContainerNode()) {
        ids.put(node, id);
      }
    }
  }
}
