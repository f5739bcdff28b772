package io.registrar.record.internal.json;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.registrar.internal.Library;
import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognises the records and enums whose JSON mapping is known: each component or constant is
 * stored under a name of its own, and a record is read back through its canonical constructor. Such
 * a class is called <em>plain</em>. A class is not plain if it has any annotation, method or
 * interface that could make Jackson map it in another way.
 */
final class PlainTypes {
  /** The inclusion rules that omit only absent values. */
  private static final Set<JsonInclude.Include> LOSSLESS_INCLUDES =
      Set.of(
          JsonInclude.Include.ALWAYS, JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_ABSENT);

  /**
   * The interfaces of the JDK that do not change how Jackson maps a class. Others, such as {@code
   * Iterable}, do.
   */
  private static final Set<Class<?>> NEUTRAL = Set.of(Serializable.class, Comparable.class);

  private static final ClassValue<Boolean> UNANNOTATED =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return !isJacksons(type)
              && jacksonAnnotations(type).isEmpty()
              && Stream.of(type.getDeclaredFields())
                  .allMatch(it -> jacksonAnnotations(it).isEmpty())
              && Stream.of(type.getDeclaredMethods()).allMatch(PlainTypes::isUnannotated)
              && Stream.concat(
                      Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                  .allMatch(PlainTypes::isPlainContainer);
        }
      };

  private PlainTypes() {}

  /**
   * Whether the class of a collection or a map comes from the JDK, or has no Jackson annotations,
   * even inherited ones. The runtime class must be checked, because Jackson writes a container by
   * that class, whatever type is declared.
   */
  static boolean isPlainContainer(Class<?> type) {
    return type.getClassLoader() == null || UNANNOTATED.get(type);
  }

  static boolean isPlainEnum(Class<?> type) {
    return type.isEnum()
        && hasPlainFields(
            type, Stream.of(type.getDeclaredFields()).filter(Field::isEnumConstant).toList())
        && Stream.of(type.getDeclaredConstructors()).allMatch(PlainTypes::isUnannotated)
        && hasPlainMethods(type, Set.of())
        && Stream.of(type.getEnumConstants())
            .allMatch(it -> it.getClass() == type || hasPlainMethods(it.getClass(), Set.of()));
  }

  /** Checks only the record itself, and not the types of its components. */
  static boolean isPlainRecord(Class<?> type, Constructor<?> canonical)
      throws NoSuchFieldException {
    RecordComponent[] components = type.getRecordComponents();
    Field[] fields = new Field[components.length];
    Set<Method> accessors = new HashSet<>();
    for (int i = 0; i < components.length; i++) {
      fields[i] = type.getDeclaredField(components[i].getName());
      accessors.add(components[i].getAccessor());
      // Otherwise the component could be written under one name and read under another.
      Set<Annotation> onField = jacksonAnnotations(fields[i]);
      if (!onField.equals(jacksonAnnotations(components[i].getAccessor()))
          || !onField.equals(jacksonAnnotations(canonical.getParameters()[i]))) {
        return false;
      }
    }
    return jacksonAnnotations(canonical).isEmpty()
        && Stream.of(type.getDeclaredConstructors())
            .allMatch(it -> it.equals(canonical) || isUnannotated(it))
        && hasPlainFields(type, List.of(fields))
        && hasPlainMethods(type, accessors);
  }

  /**
   * Whether only the stored fields have Jackson annotations, all of those annotations pass {@link
   * #isHarmless}, and no two stored fields share a name or alias.
   */
  private static boolean hasPlainFields(Class<?> type, List<Field> stored) {
    Set<String> taken = new HashSet<>();
    for (Field field : type.getDeclaredFields()) {
      boolean plain =
          stored.contains(field)
              ? jacksonAnnotations(field).stream().allMatch(PlainTypes::isHarmless)
                  && namesOf(field).stream().allMatch(taken::add)
              : jacksonAnnotations(field).isEmpty();
      if (!plain) {
        return false;
      }
    }
    return true;
  }

  private static Set<String> namesOf(Field field) {
    Set<String> names = new HashSet<>(Set.of(field.getName()));
    for (Annotation annotation : jacksonAnnotations(field)) {
      if (annotation instanceof JsonProperty property
          && (field.isEnumConstant() || !property.value().isEmpty())) {
        names.add(property.value());
      } else if (annotation instanceof JsonAlias alias) {
        names.addAll(List.of(alias.value()));
      }
    }
    return names;
  }

  /**
   * Whether the class and its interfaces have no method, other than these accessors, that Jackson
   * could use as a property or a factory.
   */
  private static boolean hasPlainMethods(Class<?> type, Set<Method> accessors) {
    for (Method method : type.getDeclaredMethods()) {
      if (isBeanMethod(method)
          || isOwnEquals(method)
          || !(accessors.contains(method) || isUnannotated(method))) {
        return false;
      }
    }
    for (Class<?> inherited : type.getInterfaces()) {
      boolean foreign = inherited.getName().startsWith("java.") || isJacksons(inherited);
      if (foreign ? !NEUTRAL.contains(inherited) : !hasPlainMethods(inherited, Set.of())) {
        return false;
      }
    }
    return jacksonAnnotations(type).stream().allMatch(PlainTypes::isHarmless);
  }

  private static boolean isBeanMethod(Method method) {
    String prefix = method.getParameterCount() == 0 ? "get" : "set";
    return method.getParameterCount() < 2
        && method.getName().startsWith(prefix)
        && !Modifier.isStatic(method.getModifiers());
  }

  /**
   * Whether this is a custom {@code equals}, recognised by not being final: the method that the
   * compiler generates for a record is final. A custom {@code equals} may ignore a component, and a
   * comparison would then not show that the component was lost.
   */
  private static boolean isOwnEquals(Method method) {
    return method.getName().equals("equals") && !Modifier.isFinal(method.getModifiers());
  }

  /**
   * Checks the parameters too, because an annotated parameter can make Jackson call this method or
   * constructor in place of the canonical constructor.
   */
  private static boolean isUnannotated(Executable executable) {
    return jacksonAnnotations(executable).isEmpty()
        && Stream.of(executable.getParameters()).allMatch(it -> jacksonAnnotations(it).isEmpty());
  }

  /** The annotations that Jackson reads: its own, bundles of them, and those of JavaBeans. */
  private static Set<Annotation> jacksonAnnotations(AnnotatedElement element) {
    return Stream.of(element.getAnnotations())
        .filter(
            annotation -> {
              Class<?> type = annotation.annotationType();
              return isJacksons(type)
                  || type.getName().startsWith("java.beans.")
                  || type.isAnnotationPresent(JacksonAnnotationsInside.class);
            })
        .collect(Collectors.toSet());
  }

  private static boolean isJacksons(Class<?> type) {
    return Library.JACKSON.has(type.getName());
  }

  /**
   * Whether every attribute but {@code value} has its default. Uses reflection, because later
   * versions of Jackson add attributes.
   */
  private static boolean setsOnlyItsValue(Annotation annotation) {
    try {
      for (Method attribute : annotation.annotationType().getDeclaredMethods()) {
        if (!attribute.getName().equals("value")
            && !Objects.deepEquals(attribute.invoke(annotation), attribute.getDefaultValue())) {
          return false;
        }
      }
      return true;
    } catch (ReflectiveOperationException e) {
      return false; // the safe answer: a put then decodes the bytes
    }
  }

  private static boolean isHarmless(Annotation annotation) {
    if (annotation instanceof JsonProperty property) {
      return setsOnlyItsValue(property);
    }
    if (annotation instanceof JsonInclude include) {
      // With any rule for the content but ALWAYS, Jackson omits a map's entries whose value is
      // null.
      return LOSSLESS_INCLUDES.contains(include.value())
          && include.content() == JsonInclude.Include.ALWAYS;
    }
    if (annotation instanceof JsonIgnoreProperties ignored) {
      return ignored.value().length == 0;
    }
    return annotation instanceof JsonAlias
        || annotation instanceof JsonPropertyOrder
        || annotation instanceof JsonEnumDefaultValue;
  }
}
