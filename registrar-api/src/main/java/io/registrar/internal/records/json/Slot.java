package io.registrar.internal.records.json;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A field that must come back as it was put.
 *
 * @param unset null, 0 or false
 * @param supplied whether Jackson itself fills it, with a subtype's name or with the owner
 * @param declared null if its type names a type parameter
 * @param accessor the method that returns it, if any
 * @param fillers the methods that may use it as a cache: {@code hashCode} and {@code toString}
 */
record Slot(
    Field field,
    @Nullable Object unset,
    boolean supplied,
    @Nullable Declared declared,
    @Nullable Method accessor,
    List<Method> fillers) {

  /** The fields of a class, but for those that are marked as not stored; empty if one is closed. */
  static Optional<List<Slot>> of(Class<?> type, SerializationConfig config) {
    AnnotatedClass owner = config.introspectClassAnnotations(type).getClassInfo();
    List<AnnotatedMethod> methods = new ArrayList<>();
    owner.memberMethods().forEach(methods::add);
    List<Method> getters =
        methods.stream()
            .map(AnnotatedMethod::getAnnotated)
            .filter(it -> it.getParameterCount() == 0)
            .toList();
    List<Method> fillers =
        getters.stream().filter(it -> it.getName().matches("hashCode|toString")).toList();
    JsonTypeInfo typed = owner.getAnnotation(JsonTypeInfo.class);
    boolean container = Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
    List<Slot> slots = new ArrayList<>();
    for (AnnotatedField one : owner.fields()) {
      Field field = one.getAnnotated();
      if (isMarked(one, owner, methods, config)
          || (container && Shapes.isOfJdk(field.getDeclaringClass()))) {
        continue;
      }
      try {
        ClassUtil.checkAndFixAccess(field, true); // a module may be open to Jackson alone
      } catch (IllegalArgumentException closed) {
        return Optional.empty();
      }
      boolean leftOpen =
          type.getTypeParameters().length > 0 && Declared.isLeftOpen(field.getGenericType());
      slots.add(
          new Slot(
              field,
              Array.get(Array.newInstance(field.getType(), 1), 0),
              one.hasAnnotation(JsonBackReference.class)
                  || (typed != null && stem(typed.property()).equals(stem(field.getName()))),
              leftOpen ? null : Declared.of(one.getType()),
              getters.stream().filter(it -> isAccessor(it, field)).findFirst().orElse(null),
              type.isRecord() ? List.of() : fillers));
    }
    return Optional.of(List.copyOf(slots));
  }

  private static boolean isMarked(
      AnnotatedField one,
      AnnotatedClass owner,
      List<AnnotatedMethod> methods,
      SerializationConfig config) {
    AnnotationIntrospector marks = config.getAnnotationIntrospector();
    Field field = one.getAnnotated();
    String name = field.getName();
    JsonIgnoreProperties.Value listed = marks.findPropertyIgnoralByName(config, owner);
    Set<String> only = marks.findPropertyInclusionByName(config, owner).getIncluded();
    return one.isTransient()
        || marks.hasIgnoreMarker(one)
        || (!listed.getAllowGetters()
            && !listed.getAllowSetters()
            && listed.getIgnored().stream().anyMatch(it -> stem(it).equals(stem(name))))
        || (only != null
            && only.stream().noneMatch(it -> stem(it).equals(stem(name)))
            && !one.hasAnnotation(JsonProperty.class))
        || methods.stream()
            .anyMatch(it -> marks.hasIgnoreMarker(it) && isAccessor(it.getAnnotated(), field))
        || Boolean.TRUE.equals(
            marks.isIgnorableType(config.introspectClassAnnotations(one.getType()).getClassInfo()))
        || name.matches("bitmap\\$.*|.*\\$lzy\\d*") // Scala's lazy values
        || field.getType().getName().equals("kotlin.Lazy")
        || field.getType().getPackageName().equals("java.util.concurrent.locks");
  }

  /** An {@code isFinished()} beside a time {@code finished} is none, though Jackson thinks so. */
  private static boolean isAccessor(Method method, Field field) {
    Class<?> type =
        method.getParameterCount() == 1 ? method.getParameterTypes()[0] : method.getReturnType();
    return boxed(type) == boxed(field.getType())
        && (field.getDeclaringClass().isRecord()
            ? method.getName().equals(field.getName())
            : stem(method.getName()).equals(stem(field.getName())));
  }

  private static Class<?> boxed(Class<?> type) {
    return MethodType.methodType(type).wrap().returnType();
  }

  /** What the names of a field and of its accessors have in common. */
  static String stem(String name) {
    return name.replaceFirst("^(get|set|is)(?=\\p{Lu})", "")
        .replace("_", "")
        .toLowerCase(Locale.ROOT);
  }

  @Nullable Object in(Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot read " + field, e);
    }
  }

  /**
   * What a reader gets for it. If it is unset, its owner may fill it, as a cached hash, or its
   * accessor may supply a default.
   */
  @Nullable Object seenIn(Object owner) {
    try {
      if (accessor != null && isUnsetIn(owner) && accessor.trySetAccessible()) {
        Object result = accessor.invoke(owner);
        return isUnsetIn(owner) ? result : ifCached(accessor, owner);
      }
      for (Method filler : fillers) {
        if (isUnsetIn(owner) && filler.trySetAccessible()) {
          filler.invoke(owner);
          if (!isUnsetIn(owner)) {
            return ifCached(filler, owner);
          }
        }
      }
      return in(owner);
    } catch (ReflectiveOperationException failsWhileUnset) {
      return unset;
    }
  }

  /** Whether its accessor gives a set or a map without an order, as a defensive copy may be. */
  boolean hidesOrderIn(Object owner) {
    try {
      Object view = accessor != null && accessor.trySetAccessible() ? accessor.invoke(owner) : null;
      return (view instanceof Set || view instanceof Map) && Order.of(view) == Order.NONE;
    } catch (ReflectiveOperationException showsNothing) {
      return false;
    }
  }

  /** A field that changes with each call counts, and is no cache. */
  private @Nullable Object ifCached(Method filler, Object owner)
      throws ReflectiveOperationException {
    Object filled = in(owner);
    filler.invoke(owner);
    return Objects.equals(filled, in(owner)) ? filled : unset;
  }

  private boolean isUnsetIn(Object owner) {
    return Objects.equals(unset, in(owner));
  }
}
