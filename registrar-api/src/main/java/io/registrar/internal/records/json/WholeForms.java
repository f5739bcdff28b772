package io.registrar.internal.records.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.std.NumberSerializer;
import com.fasterxml.jackson.databind.ser.std.StdScalarSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.datatype.jsr310.ser.ZonedDateTimeSerializer;
import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stores what Jackson's usual forms would lose. Jackson reads each of these forms without this
 * module, and so does an earlier release.
 */
final class WholeForms extends SimpleModule {
  private static final long serialVersionUID = 1L;

  WholeForms() {
    addAbstractTypeMapping(Set.class, LinkedHashSet.class);
    addSerializer(new ZonedDateTimeSerializer(DateTimeFormatter.ISO_ZONED_DATE_TIME));
    // Jackson would resolve a relative one against the leader's working directory.
    addSerializer(File.class, ToStringSerializer.instance);
    addSerializer(
        new StdScalarSerializer<>(Path.class) {
          @Override
          public void serialize(Path path, JsonGenerator json, SerializerProvider provider)
              throws IOException {
            json.writeString(path.isAbsolute() ? path.toUri().toString() : path.toString());
          }

          @Override
          public void serializeWithType(
              Path path, JsonGenerator json, SerializerProvider provider, TypeSerializer types)
              throws IOException {
            var id = types.typeId(path, Path.class, JsonToken.VALUE_STRING);
            types.writeTypePrefix(json, id);
            serialize(path, json, provider);
            types.writeTypeSuffix(json, id);
          }
        });
    setSerializerModifier(new Modifier());
  }

  private static final class Modifier extends BeanSerializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public List<BeanPropertyWriter> changeProperties(
        SerializationConfig config, BeanDescription type, List<BeanPropertyWriter> writers) {
      EmptyValueWriter.replaceIn(writers, type);
      return writers;
    }

    @Override
    public JsonSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription type, JsonSerializer<?> usual) {
      return type.getBeanClass() == BigDecimal.class && usual instanceof NumberSerializer numbers
          ? new Decimals(numbers, false)
          : usual;
    }
  }

  /** Where no type is declared, a decimal without a fraction would come back as an integer. */
  private static final class Decimals extends StdScalarSerializer<BigDecimal>
      implements ContextualSerializer {
    private static final long serialVersionUID = 1L;

    private final NumberSerializer usual;
    private final boolean underObject;

    Decimals(NumberSerializer usual, boolean underObject) {
      super(BigDecimal.class);
      this.usual = usual;
      this.underObject = underObject;
    }

    @Override
    public JsonSerializer<?> createContextual(
        SerializerProvider provider, @Nullable BeanProperty property) throws JsonMappingException {
      JsonSerializer<?> contextual = usual.createContextual(provider, property);
      return contextual instanceof NumberSerializer numbers
              && (property == null || Declared.of(property.getType()).anyJson())
          ? new Decimals(numbers, property != null)
          : contextual;
    }

    @Override
    public void serialize(BigDecimal number, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      Object holder = json.currentValue(); // a record may be a map or a list itself
      if (number.scale() == 0 && (underObject || holder instanceof Map || holder instanceof List)) {
        json.writeNumber(number + "E0");
      } else {
        usual.serialize(number, json, provider);
      }
    }
  }
}
