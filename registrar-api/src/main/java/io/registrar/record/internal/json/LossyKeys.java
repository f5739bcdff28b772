package io.registrar.record.internal.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.ContextualKeyDeserializer;
import com.fasterxml.jackson.databind.deser.std.StdKeyDeserializer;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.registrar.internal.Library;
import io.registrar.internal.LostFields;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Notes a map with a stored key that would be written back under another name, such as one that is
 * read as its enum's default constant. A change of that map stores the entry under both names,
 * because {@link UnknownFields} preserves the first.
 */
final class LossyKeys extends KeyDeserializer implements ContextualKeyDeserializer {
  private final KeyDeserializer usual;
  private final JavaType type;
  private final ObjectMapper mapper;
  private final @Nullable BeanProperty field;

  /** The names that an enum's constants are known to be written under: at most one for each. */
  private final Set<String> namesOfConstants = ConcurrentHashMap.newKeySet();

  // Both are costly to find and seldom needed. Threads that race find the same.
  private volatile @Nullable JsonSerializer<Object> keyWriter;
  private volatile @Nullable Boolean ownForm;

  private LossyKeys(
      KeyDeserializer usual, JavaType type, ObjectMapper mapper, @Nullable BeanProperty field) {
    this.usual = usual;
    this.type = type;
    this.mapper = mapper;
    this.field = field;
  }

  /** Leaves out text, which is kept as it is, and an embedder's own classes and deserializers. */
  static KeyDeserializer noting(KeyDeserializer usual, JavaType type, ObjectMapper mapper) {
    Class<?> key = type.getRawClass();
    boolean converted =
        key.isEnum() || (key.getName().startsWith("java.") && !key.isAssignableFrom(String.class));
    String reader = usual.getClass().getName();
    boolean jacksons =
        Library.JACKSON.has(reader)
            && (usual instanceof StdKeyDeserializer || reader.contains(".jsr310."));
    return converted && jacksons ? new LossyKeys(usual, type, mapper, null) : usual;
  }

  @Override
  public KeyDeserializer createContextual(
      DeserializationContext context, @Nullable BeanProperty property) {
    return property == null ? this : new LossyKeys(usual, type, mapper, property);
  }

  @Override
  public @Nullable Object deserializeKey(String stored, DeserializationContext context)
      throws IOException {
    Object key = usual.deserializeKey(stored, context);
    if (Boolean.TRUE.equals(ownForm) || (key != null && keepsItsName(key, stored))) {
      return key;
    }
    if (ownForm == null) {
      ownForm = field != null && OwnKeyForms.cover(field, type, mapper);
    }
    if (!ownForm) {
      LostFields.add(field == null ? "(the value)" : field.getName());
    }
    return key;
  }

  /** Most keys are judged without writing them, so that reads stay cheap. */
  private boolean keepsItsName(Object key, String stored) {
    if (!(key instanceof Enum)) {
      return stored.equals(key.toString()) || isWrittenAs(key, stored);
    }
    if (namesOfConstants.contains(stored)) {
      return true;
    }
    boolean same = isWrittenAs(key, stored);
    if (same) {
      namesOfConstants.add(stored);
    }
    return same;
  }

  private boolean isWrittenAs(Object key, String stored) {
    SerializerProvider serializers = mapper.getSerializerProviderInstance();
    try (TokenBuffer written = new TokenBuffer(mapper, false)) {
      written.writeStartObject();
      JsonSerializer<Object> writer = keyWriter;
      if (writer == null) {
        writer = serializers.findKeySerializer(type, null);
        keyWriter = writer;
      }
      writer.serialize(key, written, serializers);
      try (JsonParser json = written.asParserOnFirstToken()) {
        return stored.equals(json.nextFieldName());
      }
    } catch (IOException | RuntimeException e) {
      return false; // a constant that refuses to be written must not make its record unreadable
    }
  }
}
