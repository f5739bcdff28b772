package io.registrar.record;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Warns, once for each class, of Jackson 3's annotations in a stored type. They may be there only
 * for HTTP, so they are neither refused nor honoured.
 *
 * <p>It asks for a logger only to warn, because types are often declared before {@code main} has
 * set up logging.
 */
final class IgnoredAnnotations {
  private static final String JACKSON_3 = "tools.jackson.";
  private static final String JACKSON_2 = "com.fasterxml.jackson.";
  private static final ClassValue<AtomicBoolean> INSPECTED =
      new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
          return new AtomicBoolean();
        }
      };

  private IgnoredAnnotations() {}

  /** Inspects this type and all that its values may contain. */
  static void warnOf(@Nullable Type type) {
    if (type instanceof ParameterizedType generic) {
      warnOf(generic.getRawType());
      Stream.of(generic.getActualTypeArguments()).forEach(IgnoredAnnotations::warnOf);
    } else if (type instanceof WildcardType wildcard) {
      warnOf(wildcard.getUpperBounds()[0]);
    } else if (type instanceof Class<?> array && array.isArray()) {
      warnOf(array.getComponentType());
    } else if (type instanceof Class<?> plain
        && Stream.of("java.", JACKSON_2, JACKSON_3).noneMatch(plain.getName()::startsWith)
        && !INSPECTED.get(plain).getAndSet(true)) {
      try {
        inspect(plain);
      } catch (LinkageError | RuntimeException e) { // as for a field whose class is absent
        // Jackson reports such a class if it needs it. A line here would start the host's logging.
        return;
      }
    }
  }

  private static void inspect(Class<?> type) {
    List<AnnotatedElement> parts = new ArrayList<>(List.of(type));
    Collections.addAll(parts, type.getDeclaredMethods());
    Stream.of(type.getDeclaredConstructors())
        .forEach(it -> Collections.addAll(parts, it.getParameters()));
    for (Field field : type.getDeclaredFields()) {
      if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
        parts.add(field);
        warnOf(field.getGenericType());
      }
    }
    warnOf(type.getGenericSuperclass());
    Stream.of(type.getInterfaces()).forEach(IgnoredAnnotations::warnOf);
    Stream.ofNullable(type.getPermittedSubclasses())
        .flatMap(Stream::of)
        .forEach(IgnoredAnnotations::warnOf);
    Stream.ofNullable(type.getAnnotation(JsonSubTypes.class))
        .flatMap(it -> Stream.of(it.value()))
        .forEach(it -> warnOf(it.value()));
    List<String> ignored = parts.stream().flatMap(IgnoredAnnotations::on).distinct().toList();
    if (!ignored.isEmpty()) {
      LoggerFactory.getLogger(IgnoredAnnotations.class)
          .warn(
              "Jackson 3's {} in {} is ignored, because records are stored with Jackson 2. Add Jackson 2's"
                  + " annotation only if the existing records were stored with it; otherwise that would misread them."
                  + " See \"Jackson 3\" in docs/records.md",
              String.join(" and ", ignored),
              type.getName());
    }
  }

  /** Leaves out an annotation that has its counterpart of Jackson 2 beside it. */
  private static Stream<String> on(AnnotatedElement part) {
    List<String> names =
        Stream.of(part.getDeclaredAnnotations()).map(it -> it.annotationType().getName()).toList();
    return names.stream()
        .filter(
            name ->
                name.startsWith(JACKSON_3) && !names.contains(name.replace(JACKSON_3, JACKSON_2)))
        .map(name -> "@" + name.substring(name.lastIndexOf('.') + 1));
  }
}
