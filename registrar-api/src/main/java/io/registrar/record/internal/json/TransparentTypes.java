package io.registrar.record.internal.json;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.TreeNode;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Date;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognises the types in which {@code equals} overlooks nothing, and no subclass can stand for its
 * base: scalars, records with a generated {@code equals}, sealed interfaces of those, and their
 * containers. A value of such a <em>transparent</em> type needs no {@link Inventory}.
 */
final class TransparentTypes {
  private static final ClassLoader JDK_LOADER = ClassLoader.getPlatformClassLoader();

  private static final ClassValue<Boolean> CLASSES =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          try {
            return new TransparentTypes().hasClass(type);
          } catch (LinkageError | TypeNotPresentException e) {
            return false; // a field names a class that is absent
          }
        }
      };

  /** A recursive type is transparent unless another of its parts is not. */
  private final Set<Class<?>> met = new HashSet<>();

  private TransparentTypes() {}

  static boolean contain(Class<?> type) {
    return CLASSES.get(type);
  }

  static boolean contain(Field field) {
    return new TransparentTypes().hasField(field);
  }

  static boolean isOfJdk(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null || loader.equals(JDK_LOADER);
  }

  /** With type information, even an {@code Object} comes back as an embedder's class. */
  private boolean hasField(Field field) {
    return hasType(field.getGenericType())
        && Stream.of(field.getAnnotations())
            .noneMatch(
                it ->
                    it instanceof JsonTypeInfo
                        || it.annotationType().isAnnotationPresent(JacksonAnnotationsInside.class));
  }

  private boolean hasType(Type type) {
    if (type instanceof ParameterizedType generic) {
      return hasType(generic.getRawType())
          && Stream.of(generic.getActualTypeArguments()).allMatch(this::hasType);
    } else if (type instanceof WildcardType any) {
      return Stream.of(any.getUpperBounds()).allMatch(this::hasType);
    } else if (type instanceof GenericArrayType array) {
      return hasType(array.getGenericComponentType());
    }
    return type instanceof Class<?> plain && hasClass(plain);
  }

  private boolean hasClass(Class<?> type) {
    if (type.isArray()) {
      return hasClass(type.getComponentType());
    } else if (type.isPrimitive() || isOfJdk(type)) {
      return !Date.class.isAssignableFrom(type); // a Timestamp comes back as a Date
    } else if (Enum.class.isAssignableFrom(type) || TreeNode.class.isAssignableFrom(type)) {
      return true;
    } else if (!met.add(type)) {
      return true;
    } else if (type.isInterface()) {
      return type.isSealed() && Stream.of(type.getPermittedSubclasses()).allMatch(this::hasClass);
    }
    return type.isRecord()
        && OwnEquals.of(type) == OwnEquals.NONE
        && Stream.of(type.getDeclaredFields())
            .filter(field -> !Modifier.isStatic(field.getModifiers()))
            .allMatch(this::hasField);
  }
}
