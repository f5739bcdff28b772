package io.registrar.record.internal.json;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Derives a {@link RoundTripShape} for classes made of plain values, lists, sets, maps and records
 * whose annotations at most rename things. Other classes have no shape.
 */
final class RoundTripShapes {
  private static final Set<Class<?>> PLAIN =
      Set.of(
          String.class,
          boolean.class,
          Boolean.class,
          byte.class,
          Byte.class,
          short.class,
          Short.class,
          int.class,
          Integer.class,
          long.class,
          Long.class,
          float.class,
          Float.class,
          double.class,
          Double.class,
          Duration.class,
          Instant.class,
          LocalDate.class,
          LocalDateTime.class,
          LocalTime.class,
          OffsetDateTime.class,
          UUID.class,
          byte[].class);

  private static final Set<Class<?>> PLAIN_KEYS =
      Set.of(String.class, Integer.class, Long.class, UUID.class);

  /** The inclusion rules that omit only absent values. */
  private static final Set<JsonInclude.Include> LOSSLESS_INCLUDES =
      Set.of(
          JsonInclude.Include.ALWAYS, JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_ABSENT);

  /** Jackson reads numbers of up to 1,000 characters. */
  private static final int DIGITS = 900;

  private static final int BITS = 2900;

  private final Set<Class<?>> within = new HashSet<>();
  private boolean looseEquality;

  /** Empty if values of this type need a full round trip. */
  Optional<RoundTripShape> of(Type type) {
    return Optional.ofNullable(part(type));
  }

  /** Whether {@link #of} has met a part whose values may be equal although their JSON is not. */
  boolean metLooseEquality() {
    return looseEquality;
  }

  private @Nullable RoundTripShape part(Type type) {
    if (type instanceof ParameterizedType generic) {
      return generic(generic.getRawType(), generic.getActualTypeArguments());
    }
    if (!(type instanceof Class<?> plain)) {
      return null;
    }
    if (PLAIN.contains(plain) || isPlainEnum(plain)) {
      return RoundTripShape.ALWAYS;
    }
    if (plain == BigDecimal.class || plain == BigInteger.class || plain == Object.class) {
      looseEquality |= plain == Object.class;
      return RoundTripShapes::isPlain;
    }
    return plain.isRecord() ? ofRecord(plain) : null;
  }

  private @Nullable RoundTripShape generic(Type raw, Type[] arguments) {
    if (raw == Map.class) {
      boolean key =
          arguments[0] instanceof Class<?> c && (PLAIN_KEYS.contains(c) || isPlainEnum(c));
      return key ? each(part(arguments[1]), value -> ((Map<?, ?>) value).values()) : null;
    }
    if (raw == List.class || raw == Set.class) {
      return each(part(arguments[0]), value -> (Collection<?>) value);
    }
    if (raw == Optional.class) {
      RoundTripShape content = part(arguments[0]);
      return content == null || content == RoundTripShape.ALWAYS
          ? content
          : value -> value == null || content.roundTrips(((Optional<?>) value).orElse(null));
    }
    return null;
  }

  private static @Nullable RoundTripShape each(
      @Nullable RoundTripShape element, Function<Object, Collection<?>> elements) {
    if (element == null || element == RoundTripShape.ALWAYS) {
      return element;
    }
    return value -> {
      if (value != null) {
        for (Object one : elements.apply(value)) {
          if (!element.roundTrips(one)) {
            return false;
          }
        }
      }
      return true;
    };
  }

  /** Checks a value declared as {@code Object} or as an arbitrary-precision number. */
  static boolean isPlain(@Nullable Object value) {
    if (value instanceof BigDecimal number) {
      return number.precision() + Math.abs((long) number.scale()) < DIGITS;
    }
    if (value instanceof BigInteger number) {
      return number.bitLength() < BITS;
    }
    if (value instanceof List<?> list) {
      return arePlain(list);
    }
    if (value instanceof Map<?, ?> map) {
      return map.keySet().stream().allMatch(String.class::isInstance) && arePlain(map.values());
    }
    return value == null
        || value instanceof String
        || value instanceof Integer
        || value instanceof Long
        || value instanceof Boolean
        || value instanceof Double;
  }

  /** Streams would exhaust the stack before the parser's limit on depth. */
  private static boolean arePlain(Iterable<?> values) {
    for (Object value : values) {
      if (!isPlain(value)) {
        return false;
      }
    }
    return true;
  }

  private @Nullable RoundTripShape ofRecord(Class<?> type) {
    if (!isPlainRecord(type) || !within.add(type)) {
      return null;
    }
    looseEquality |= declaresEquals(type);
    try {
      RecordComponent[] components = type.getRecordComponents();
      RoundTripShape[] parts = new RoundTripShape[components.length];
      for (int i = 0; i < parts.length; i++) {
        RoundTripShape part = part(components[i].getGenericType());
        if (part == null) {
          return null;
        }
        parts[i] = part;
      }
      return RecordShape.of(type, parts);
    } finally {
      within.remove(type);
    }
  }

  /** The one that the compiler supplies is final. */
  private static boolean declaresEquals(Class<?> record) {
    for (Method method : record.getDeclaredMethods()) {
      if (method.getName().equals("equals") && !Modifier.isFinal(method.getModifiers())) {
        return true;
      }
    }
    return false;
  }

  private static boolean isPlainRecord(Class<?> type) {
    for (Constructor<?> constructor : type.getDeclaredConstructors()) {
      for (Annotation[] parameter : constructor.getParameterAnnotations()) {
        if (!areHarmless(parameter)) {
          return false;
        }
      }
      if (!isHarmless(constructor)) {
        return false;
      }
    }
    return fieldsAreHarmless(type) && isPlainClass(type);
  }

  private static boolean isPlainEnum(Class<?> type) {
    return type.isEnum() && fieldsAreHarmless(type) && isPlainClass(type);
  }

  /** Whether the class and its interfaces have no getters and only harmless annotations. */
  private static boolean isPlainClass(Class<?> type) {
    for (Method method : type.getDeclaredMethods()) {
      boolean getter =
          method.getParameterCount() == 0
              && method.getName().startsWith("get")
              && !Modifier.isStatic(method.getModifiers());
      if (getter || !isHarmless(method)) {
        return false;
      }
    }
    for (Class<?> inherited : type.getInterfaces()) {
      if (!inherited.getName().startsWith("java.") && !isPlainClass(inherited)) {
        return false;
      }
    }
    return isHarmless(type);
  }

  private static boolean fieldsAreHarmless(Class<?> type) {
    for (Field field : type.getDeclaredFields()) {
      if (!isHarmless(field)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isHarmless(AnnotatedElement element) {
    return areHarmless(element.getAnnotations());
  }

  /** Whether no Jackson annotation here can lose a value. Renaming, for example, cannot. */
  private static boolean areHarmless(Annotation... annotations) {
    for (Annotation annotation : annotations) {
      Class<?> type = annotation.annotationType();
      boolean jackson =
          type.getName().startsWith("com.fasterxml.jackson")
              || type.isAnnotationPresent(JacksonAnnotationsInside.class);
      if (jackson && !isHarmless(annotation)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isHarmless(Annotation annotation) {
    if (annotation instanceof JsonProperty property) {
      return property.access() == JsonProperty.Access.AUTO && !property.required();
    }
    if (annotation instanceof JsonInclude include) {
      return LOSSLESS_INCLUDES.contains(include.value())
          && LOSSLESS_INCLUDES.contains(include.content());
    }
    if (annotation instanceof JsonIgnoreProperties ignored) {
      return ignored.value().length == 0;
    }
    return annotation instanceof JsonAlias
        || annotation instanceof JsonPropertyOrder
        || annotation instanceof JsonEnumDefaultValue;
  }
}
