package io.registrar.internal.records.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Handles fields renamed with {@code @JsonAlias}. A release that preserved the former name as an
 * unknown field may have stored both names. The current name wins, in either order.
 */
final class FieldAliases {
  /** The field that lists an object's former names; no stored text can have one of this name. */
  private static final String TABLE = "\0former";

  private FieldAliases() {}

  /** Reads a field under its former name only if there is none under the present one. */
  static SimpleModule reading() {
    SimpleModule module = new SimpleModule("former names read");
    module.setDeserializerModifier(
        new BeanDeserializerModifier() {
          @Override
          public JsonDeserializer<?> modifyDeserializer(
              DeserializationConfig config, BeanDescription type, JsonDeserializer<?> usual) {
            Map<String, String> table = table(type.findProperties());
            return table.isEmpty() ? usual : new PresentNameFirst(usual, table);
          }
        });
    return module;
  }

  /** Adds each object's alias table to its JSON, for {@link #resolve}. */
  static SimpleModule listing(ObjectMapper reader) {
    SimpleModule module = new SimpleModule("former names listed");
    module.setSerializerModifier(
        new BeanSerializerModifier() {
          @Override
          public List<BeanPropertyWriter> changeProperties(
              SerializationConfig config, BeanDescription type, List<BeanPropertyWriter> usual) {
            BeanDescription read = reader.getDeserializationConfig().introspect(type.getType());
            Map<String, String> table = table(read.findProperties());
            if (!table.isEmpty() && !usual.isEmpty()) {
              usual.add(new TableWriter(usual.get(0), table));
            }
            return usual;
          }
        });
    return module;
  }

  /**
   * Renames aliased fields in stored JSON to their current names.
   *
   * @param stored the stored JSON
   * @param known the same value re-encoded with alias tables, which this method removes
   */
  static void resolve(JsonNode stored, JsonNode known) {
    if (known instanceof ObjectNode fields) {
      JsonNode table = fields.remove(TABLE);
      if (table != null && stored instanceof ObjectNode object) {
        rename(object, table);
      }
      for (Map.Entry<String, JsonNode> field : fields.properties()) {
        resolve(stored.path(field.getKey()), field.getValue());
      }
    } else {
      for (int i = 0; i < known.size(); i++) {
        boolean aligned = stored.isArray() && stored.size() == known.size();
        resolve(aligned ? stored.get(i) : MissingNode.getInstance(), known.get(i));
      }
    }
  }

  /** If several aliases are present, the last wins, as in decoding. */
  private static void rename(ObjectNode object, JsonNode table) {
    Map<String, JsonNode> renamed = new LinkedHashMap<>();
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      JsonNode present = table.get(field.getKey());
      if (present != null && !object.has(present.textValue())) {
        renamed.put(present.textValue(), field.getValue());
      }
    }
    table.fieldNames().forEachRemaining(object::remove);
    object.setAll(renamed);
  }

  private static Map<String, String> table(List<BeanPropertyDefinition> properties) {
    Map<String, String> table = new LinkedHashMap<>();
    for (BeanPropertyDefinition property : properties) {
      for (PropertyName former : property.findAliases()) {
        table.put(former.getSimpleName(), property.getName());
      }
    }
    // A current field name takes precedence over an alias.
    properties.forEach(property -> table.remove(property.getName()));
    return table;
  }

  private static final class PresentNameFirst extends DelegatingDeserializer {
    private static final long serialVersionUID = 1L;

    private final transient Map<String, String> table;

    PresentNameFirst(JsonDeserializer<?> usual, Map<String, String> table) {
      super(usual);
      this.table = table;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> contextual) {
      return new PresentNameFirst(contextual, table);
    }

    @Override
    public Object deserialize(JsonParser json, DeserializationContext context) throws IOException {
      if (!json.isExpectedStartObjectToken() && !json.hasToken(JsonToken.FIELD_NAME)) {
        return super.deserialize(json, context);
      }
      return super.deserialize(new AliasResolvingParser(json, context, table), context);
    }
  }

  private static final class TableWriter extends BeanPropertyWriter {
    private static final long serialVersionUID = 1L;

    private final transient Map<String, String> table;

    TableWriter(BeanPropertyWriter any, Map<String, String> table) {
      super(any);
      this.table = table;
    }

    @Override
    public void serializeAsField(Object bean, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      json.writeFieldName(TABLE);
      json.writeStartObject();
      for (Map.Entry<String, String> former : table.entrySet()) {
        json.writeStringField(former.getKey(), former.getValue());
      }
      json.writeEndObject();
    }
  }
}
