package io.registrar.record;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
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

  /**
   * A record's fields, or empty if one is out of reach. Looking them up costs as much as decoding.
   */
  private static final ClassValue<Optional<List<Field>>> FIELDS =
      new ClassValue<>() {
        @Override
        protected Optional<List<Field>> computeValue(Class<?> type) {
          List<Field> fields =
              Stream.of(type.getDeclaredFields())
                  .filter(field -> !Modifier.isStatic(field.getModifiers()))
                  .filter(field -> !field.getType().isPrimitive())
                  .toList();
          return Optional.of(fields).filter(all -> all.stream().allMatch(Field::trySetAccessible));
        }
      };

  private Immutability() {}

  /** False if in doubt, as for a value nested so deeply that it might exhaust the stack. */
  static boolean isCertain(@Nullable Object value, int depth) {
    if (value == null || value instanceof Enum || SCALARS.contains(value.getClass())) {
      return true;
    } else if (depth > 32) {
      return false;
    } else if (value instanceof Optional<?> optional) {
      return isCertain(optional.orElse(null), depth + 1);
    } else if (value instanceof Record) {
      return hasCertainFields(value, depth + 1);
    }
    String name = value.getClass().getName();
    // Not Collections.unmodifiableList and its like: their creator can still change them.
    if (name.startsWith("java.util.ImmutableCollections$")) {
      return value instanceof Map<?, ?> map
          ? areCertain(map.keySet(), depth + 1) && areCertain(map.values(), depth + 1)
          : areCertain((Collection<?>) value, depth + 1);
    }
    return name.startsWith("java.time.")
        || (value instanceof Number && name.startsWith("java.lang."));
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
    Optional<List<Field>> fields = FIELDS.get(record.getClass());
    if (fields.isEmpty()) {
      return false;
    }
    for (Field field : fields.get()) {
      try {
        if (!isCertain(field.get(record), depth)) {
          return false;
        }
      } catch (IllegalAccessException e) {
        throw new IllegalStateException("cannot read " + field, e);
      }
    }
    return true;
  }
}
