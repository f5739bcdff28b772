package io.registrar.record;

import io.registrar.internal.records.json.ClassCache;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognizes values that nobody can change, and that readers may therefore share. */
final class Immutability {
  private static final Set<Class<?>> SCALARS =
      Set.of(String.class, Boolean.class, UUID.class, BigDecimal.class, BigInteger.class);

  /** The classes of what {@code List.of}, {@code Set.of} and {@code Map.of} return. */
  private static final Set<Class<?>> FROZEN =
      Set.copyOf(
          Stream.of(
                  List.of(),
                  List.of(1),
                  List.of(1, 2).subList(0, 1),
                  Set.of(),
                  Set.of(1),
                  Map.of(),
                  Map.of(1, 1))
              .<Class<?>>map(Object::getClass)
              .toList());

  /**
   * A field whose declared type leaves a doubt.
   *
   * @param ofScalars whether that doubt is only about the collection's own class
   */
  private record Doubt(Field field, boolean ofScalars) {}

  /** Those of a record, or empty if one is out of reach. Finding them costs as much as decoding. */
  private static final ClassCache<Optional<Doubt[]>> DOUBTS =
      new ClassCache<>() {
        @Override
        protected Optional<Doubt[]> computeValue(Class<?> type) {
          List<Field> fields =
              Stream.of(type.getDeclaredFields())
                  .filter(field -> !Modifier.isStatic(field.getModifiers()))
                  .filter(field -> !isScalar(field.getType()))
                  .toList();
          return Optional.of(fields)
              .filter(all -> all.stream().allMatch(Field::trySetAccessible))
              .map(
                  all ->
                      all.stream()
                          .map(it -> new Doubt(it, holdsScalars(it)))
                          .toArray(Doubt[]::new));
        }
      };

  private Immutability() {}

  private static boolean isScalar(Type declared) {
    return declared instanceof Class<?> type
        && (type.isPrimitive()
            || type.isEnum()
            || (Modifier.isFinal(type.getModifiers()) && isScalarClass(type)));
  }

  private static boolean isScalarClass(Class<?> type) {
    return SCALARS.contains(type)
        || type.getName().startsWith("java.time.")
        || (type.getSuperclass() == Number.class && type.getName().startsWith("java.lang."));
  }

  private static boolean holdsScalars(Field field) {
    return field.getGenericType() instanceof ParameterizedType type
        && Stream.of(type.getActualTypeArguments()).allMatch(Immutability::isScalar);
  }

  /** False if in doubt, as for a value nested so deeply that it might exhaust the stack. */
  static boolean isCertain(@Nullable Object value, int depth) {
    if (value == null || value instanceof String || value instanceof Enum) {
      return true;
    } else if (depth > 32) {
      return false;
    } else if (value instanceof Optional<?> optional) {
      return isCertain(optional.orElse(null), depth + 1);
    } else if (value instanceof Record) {
      return hasCertainFields(value, depth + 1);
    } else if (isFrozen(value)) {
      return value instanceof Map<?, ?> map
          ? areCertain(map.keySet(), depth + 1) && areCertain(map.values(), depth + 1)
          : areCertain((Collection<?>) value, depth + 1);
    }
    return isScalarClass(value.getClass());
  }

  /** Not {@code Collections.unmodifiableList} and its like: their creator can still change them. */
  private static boolean isFrozen(Object collection) {
    return FROZEN.contains(collection.getClass());
  }

  private static boolean areCertain(Collection<?> values, int depth) {
    for (Object value : values) {
      if (!isCertain(value, depth)) {
        return false;
      }
    }
    return true;
  }

  private static boolean hasCertainFields(Object record, int depth) {
    Optional<Doubt[]> doubts = DOUBTS.get(record.getClass());
    if (doubts.isEmpty()) {
      return false;
    }
    for (Doubt doubt : doubts.get()) {
      try {
        Object value = doubt.field.get(record);
        if (!(doubt.ofScalars && value != null && isFrozen(value)) && !isCertain(value, depth)) {
          return false;
        }
      } catch (IllegalAccessException e) {
        throw new IllegalStateException("cannot read " + doubt.field, e);
      }
    }
    return true;
  }
}
