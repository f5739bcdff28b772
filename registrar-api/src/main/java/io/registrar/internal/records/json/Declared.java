package io.registrar.internal.records.json;

import com.fasterxml.jackson.databind.JavaType;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a field's declared type leaves open, so that its readers cannot rely on it.
 *
 * @param anyJson it names {@code Object} or {@code Number}, where a {@code Double} comes back as
 *     the {@code BigDecimal} of its text
 * @param anyCollection it names {@code Collection} or {@code Iterable}, where a set or a queue
 *     comes back as a list
 */
record Declared(boolean anyJson, boolean anyCollection) {
  static final Declared EXACTLY = new Declared(false, false);

  /** A type may name itself. */
  private static final int DEEPEST = 6;

  static Declared of(JavaType type) {
    return new Declared(
        names(type, Set.of(Object.class, Number.class), DEEPEST),
        names(type, Set.of(Collection.class, Iterable.class), DEEPEST));
  }

  private static boolean names(@Nullable JavaType type, Set<Class<?>> any, int depth) {
    return type != null
        && depth > 0
        && (any.contains(type.getRawClass())
            || names(type.getContentType(), any, depth - 1)
            || type.getBindings().getTypeParameters().stream()
                .anyMatch(parameter -> names(parameter, any, depth - 1)));
  }

  /** Whether the type names a type parameter, so that its user's declaration decides. */
  static boolean isLeftOpen(Type type) {
    if (type instanceof ParameterizedType generic) {
      return Stream.of(generic.getActualTypeArguments()).anyMatch(Declared::isLeftOpen);
    } else if (type instanceof WildcardType wildcard) {
      return isLeftOpen(wildcard.getUpperBounds()[0]);
    } else if (type instanceof GenericArrayType array) {
      return isLeftOpen(array.getGenericComponentType());
    }
    return type instanceof TypeVariable;
  }
}
