package io.registrar.record.internal.json;

import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds from a plain value what Jackson would decode from its JSON, with the same classes and
 * order. Parsing would double the cost of an operation that reads a record and puts it again.
 * {@code OneValueTest} compares the two.
 */
@FunctionalInterface
interface DecodedCopy {
  /**
   * @throws UnusualJsonException if only decoding can tell
   */
  @Nullable Object of(@Nullable Object value) throws UnusualJsonException;

  /** For a type that has a {@link RoundTripShape} and declares nothing as {@code Object}. */
  static DecodedCopy forType(Type type) {
    if (type instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      DecodedCopy first = forType(arguments[0]);
      if (generic.getRawType() == Map.class) {
        return ofMap(first, forType(arguments[1]));
      } else if (generic.getRawType() == List.class) {
        return ofCollection(first, ArrayList::new);
      } else if (generic.getRawType() == Set.class) {
        return ofCollection(first, HashSet::new);
      }
      return ofOptional(first);
    }
    Class<?> plain = (Class<?>) type;
    return plain.isRecord() ? ofRecord(plain) : ofScalar(plain);
  }

  private static DecodedCopy ofScalar(Class<?> type) {
    Class<?> boxed = MethodType.methodType(type).wrap().returnType();
    boolean anyLength = type == BigDecimal.class || type == BigInteger.class;
    return value -> {
      if (value != null) {
        // An unchecked cast can put anything into a collection.
        Class<?> actual = value instanceof Enum<?> one ? one.getDeclaringClass() : value.getClass();
        require(actual == boxed && !type.isArray());
        require(!anyLength || RoundTripShapes.isPlain(value));
      }
      return value;
    };
  }

  private static DecodedCopy ofOptional(DecodedCopy content) {
    return value -> {
      if (!(value instanceof Optional<?> some) || some.orElse(null) instanceof Optional) {
        throw new UnusualJsonException();
      }
      return some.isEmpty() ? some : Optional.ofNullable(content.of(some.get()));
    };
  }

  private static DecodedCopy ofCollection(
      DecodedCopy element, Supplier<Collection<@Nullable Object>> empty) {
    return value -> {
      if (value == null) {
        return null;
      }
      require(value instanceof Collection);
      Collection<@Nullable Object> copy = empty.get();
      for (Object one : (Collection<?>) value) {
        copy.add(element.of(one));
      }
      return copy;
    };
  }

  private static DecodedCopy ofMap(DecodedCopy key, DecodedCopy content) {
    return value -> {
      if (value == null) {
        return null;
      }
      require(value instanceof Map && !(value instanceof SortedMap)); // written in its own order
      Map<Object, @Nullable Object> sorted = new TreeMap<>();
      for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
        require(entry.getKey() != null);
        sorted.put(key.of(entry.getKey()), content.of(entry.getValue()));
      }
      return new LinkedHashMap<>(sorted);
    };
  }

  private static DecodedCopy ofRecord(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    DecodedCopy[] parts = new DecodedCopy[components.length];
    for (int i = 0; i < parts.length; i++) {
      parts[i] = forType(components[i].getGenericType());
    }
    RecordShape shape = Objects.requireNonNull(RecordShape.of(type, new RoundTripShape[0]));
    return value -> value == null ? null : shape.copy(value, parts);
  }

  private static void require(boolean usual) throws UnusualJsonException {
    if (!usual) {
      throw new UnusualJsonException();
    }
  }
}
