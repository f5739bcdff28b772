package io.registrar.record;

import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collection;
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
      return Stream.of(value.getClass().getDeclaredFields())
          .filter(field -> !Modifier.isStatic(field.getModifiers()))
          .allMatch(
              field ->
                  field.trySetAccessible()
                      && isCertain(
                          new AnnotatedField(null, field, null).getValue(value), depth + 1));
    }
    String name = value.getClass().getName();
    // Not Collections.unmodifiableList and its like: their creator can still change them.
    if (name.startsWith("java.util.ImmutableCollections$")) {
      Stream<?> parts =
          value instanceof Map<?, ?> map
              ? Stream.concat(map.keySet().stream(), map.values().stream())
              : ((Collection<?>) value).stream();
      return parts.allMatch(part -> isCertain(part, depth + 1));
    }
    return name.startsWith("java.time.")
        || (value instanceof Number && name.startsWith("java.lang."));
  }
}
