package io.registrar.internal.records.json;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.ContextualKeyDeserializer;
import com.fasterxml.jackson.databind.deser.ResolvableDeserializer;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.registrar.internal.base.library.Library;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * For {@link OverlookedParts}: an enum's {@code @JsonCreator} or a deserializer of the user's may
 * fall back on the default constant by itself, which no setting prevents. This fails the read
 * unless that constant is what is stored.
 */
final class CreatedDefaults extends BeanDeserializerModifier {
  private static final long serialVersionUID = 1L;

  private final ObjectMapper writer;

  CreatedDefaults(ObjectMapper writer) {
    this.writer = writer;
  }

  /** A default constant, and the texts that stand for it. */
  private record Fallback(String constant, List<String> texts) {
    @Nullable Object checked(@Nullable Object read, String stored, DeserializationContext context)
        throws JsonMappingException {
      if (read instanceof Enum<?> it
          && it.name().equals(constant)
          && texts.stream().noneMatch(stored::equalsIgnoreCase)
          && LostTexts.has(context, stored)) {
        throw JsonMappingException.from(context, "the enum has no such constant");
      }
      return read;
    }
  }

  /** Jackson's own reader of an enum heeds the settings, unless it calls a creator. */
  private Optional<Fallback> fallbackBehind(Object reader, Class<?> type) {
    boolean own =
        type.isEnum()
            && (!Library.JACKSON.has(reader.getClass().getName())
                || Stream.of(type.getDeclaredMethods())
                    .anyMatch(it -> it.isAnnotationPresent(JsonCreator.class)));
    return own ? fallbackOf(type) : Optional.empty();
  }

  private Optional<Fallback> fallbackOf(Class<?> type) {
    return Stream.of(type.getFields())
        .filter(it -> it.isEnumConstant() && it.isAnnotationPresent(JsonEnumDefaultValue.class))
        .findFirst()
        .map(this::fallback);
  }

  private Fallback fallback(Field constant) {
    List<String> texts = new ArrayList<>(List.of(constant.getName()));
    for (Object each : constant.getDeclaringClass().getEnumConstants()) {
      if (((Enum<?>) each).name().equals(constant.getName())) {
        texts.add(writer.valueToTree(each).asText());
      }
    }
    JsonAlias aliases = constant.getAnnotation(JsonAlias.class);
    if (aliases != null) {
      texts.addAll(List.of(aliases.value()));
    }
    return new Fallback(constant.getName(), texts);
  }

  @Override
  public JsonDeserializer<?> modifyEnumDeserializer(
      DeserializationConfig config,
      JavaType type,
      BeanDescription bean,
      JsonDeserializer<?> usual) {
    Optional<Fallback> fallback = fallbackBehind(usual, type.getRawClass());
    return fallback.isPresent() ? new Checking(usual, type, fallback.get()) : usual;
  }

  /**
   * Adds the check to a deserializer of values or keys that an annotation names. Jackson shows
   * those to no modifier.
   */
  @Nullable Object checking(@Nullable Object named, @Nullable JavaType type) {
    if (!(named instanceof Class<?> reader)
        || type == null
        || !type.isEnumImplType()
        || fallbackOf(type.getRawClass()).isEmpty()) {
      return named;
    }
    Object usual = ClassUtil.createInstance(reader, true);
    Fallback fallback = fallbackOf(type.getRawClass()).orElseThrow();
    return usual instanceof JsonDeserializer<?> values
        ? new Checking(values, type, fallback)
        : checkingKeys((KeyDeserializer) usual, fallback);
  }

  @Override
  public KeyDeserializer modifyKeyDeserializer(
      DeserializationConfig config, JavaType type, KeyDeserializer usual) {
    return fallbackBehind(usual, type.getRawClass())
        .map(fallback -> checkingKeys(usual, fallback))
        .orElse(usual);
  }

  private static KeyDeserializer checkingKeys(KeyDeserializer usual, Fallback fallback) {
    if (usual instanceof ContextualKeyDeserializer || usual instanceof ResolvableDeserializer) {
      return usual; // a wrapper would keep Jackson from setting it up
    }
    return new KeyDeserializer() {
      @Override
      public @Nullable Object deserializeKey(String key, DeserializationContext context)
          throws IOException {
        return fallback.checked(usual.deserializeKey(key, context), key, context);
      }
    };
  }

  private static final class Checking extends DelegatingDeserializer {
    private static final long serialVersionUID = 1L;

    private final JavaType type;
    private final transient Fallback fallback;

    Checking(JsonDeserializer<?> usual, JavaType type, Fallback fallback) {
      super(usual);
      this.type = type;
      this.fallback = fallback;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> contextual) {
      return new Checking(contextual, type, fallback);
    }

    /** A deserializer that serves many enums asks the context for its own. */
    @Override
    public JsonDeserializer<?> createContextual(
        DeserializationContext context, @Nullable BeanProperty property)
        throws JsonMappingException {
      return newDelegatingInstance(
          context.handleSecondaryContextualization(_delegatee, property, type));
    }

    @Override
    public @Nullable Object deserialize(JsonParser json, DeserializationContext context)
        throws IOException {
      String stored = json.getValueAsString(); // null if the enum is stored as an object
      Object read = super.deserialize(json, context);
      return stored == null ? read : fallback.checked(read, stored, context);
    }
  }
}
