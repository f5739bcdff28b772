package io.registrar.internal.records.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.type.ArrayType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists the objects within a class that a module writes, such as Scala's {@code Option} or Guava's
 * {@code Multimap}: those that its serializer hands back to Jackson.
 */
final class Parts {
  private final ObjectWriter writer;

  Parts(ObjectMapper mapper, Shapes shapes) {
    SimpleModule module =
        new SimpleModule("parts listed").setSerializerModifier(new Modifier(shapes));
    writer = mapper.copy().registerModule(module).writer();
  }

  List<Object> of(Object value) {
    List<Object> parts = new ArrayList<>();
    try {
      SortingGenerator.write(writer, value, json -> new Sink(json, parts));
      return parts;
    } catch (IOException e) {
      throw new IllegalArgumentException(Failures.ofWriting(e), e);
    }
  }

  private static final class Sink extends JsonGeneratorDelegate {
    final List<Object> parts;

    Sink(JsonGenerator json, List<Object> parts) {
      super(json, false);
      this.parts = parts;
    }
  }

  private static final class Modifier extends BeanSerializerModifier {
    private static final long serialVersionUID = 1L;

    private final transient Shapes shapes;

    Modifier(Shapes shapes) {
      this.shapes = shapes;
    }

    @Override
    public JsonSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription type, JsonSerializer<?> usual) {
      return shapes.isLeftToModule(type.getClassInfo(), usual) ? usual : new Listing(false);
    }

    @Override
    public JsonSerializer<?> modifyArraySerializer(
        SerializationConfig config, ArrayType type, BeanDescription bean, JsonSerializer<?> usual) {
      return new Listing(false);
    }

    @Override
    public JsonSerializer<?> modifyKeySerializer(
        SerializationConfig config, JavaType type, BeanDescription bean, JsonSerializer<?> usual) {
      return new Listing(true);
    }
  }

  private static final class Listing extends JsonSerializer<Object> {
    private final boolean ofKeys;

    Listing(boolean ofKeys) {
      this.ofKeys = ofKeys;
    }

    @Override
    public void serialize(Object part, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      if (json instanceof Sink sink) {
        sink.parts.add(part);
      }
      if (ofKeys) {
        json.writeFieldName("");
      } else {
        json.writeNull();
      }
    }

    @Override
    public void serializeWithType(
        Object part, JsonGenerator json, SerializerProvider provider, TypeSerializer any)
        throws IOException {
      serialize(part, json, provider);
    }
  }
}
