package io.registrar.internal.records.json;

import static io.registrar.internal.records.json.UnusualJsonException.require;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.registrar.internal.base.library.Library;
import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** For {@link PlainTypes}: finds the annotations that Jackson may heed, without setting it up. */
final class Marks {
  private Marks() {}

  /** The name under which Jackson stores a field or a constant that has these marks. */
  static String storedName(Field field, List<Annotation> marks)
      throws UnusualJsonException, ReflectiveOperationException {
    if (marks.isEmpty()) {
      return field.getName();
    }
    require(marks.size() == 1 && marks.get(0) instanceof JsonProperty);
    String name = ((JsonProperty) marks.get(0)).value();
    require(hasOnlyValue(marks.get(0)) && !name.isEmpty() && name.equals(name.trim()));
    return name;
  }

  /** Whether all its other attributes have their defaults. */
  static boolean hasOnlyValue(Annotation mark) throws ReflectiveOperationException {
    for (Method attribute : mark.annotationType().getDeclaredMethods()) {
      if (!attribute.getName().equals("value")
          && !attribute.invoke(mark).equals(attribute.getDefaultValue())) {
        return false;
      }
    }
    return true;
  }

  /**
   * Requires that the type, its interfaces and their members have no mark. Jackson has forms of its
   * own for some of the JDK's interfaces, such as {@code Iterable}, so those count as marked.
   *
   * @param examined the members that the caller has judged
   */
  static void requireNone(Class<?> type, Set<? extends Member> examined)
      throws UnusualJsonException {
    require(!Shapes.isOfJdk(type) && !Library.JACKSON.has(type.getName()));
    require(on(type).isEmpty());
    for (Field field : type.getDeclaredFields()) {
      require(examined.contains(field) || on(field).isEmpty());
    }
    List<Executable> all = new ArrayList<>(List.of(type.getDeclaredMethods()));
    all.addAll(List.of(type.getDeclaredConstructors()));
    all.removeAll(examined);
    for (Executable one : all) {
      require(on(one).isEmpty());
      for (Annotation[] ofParameter : one.getParameterAnnotations()) {
        require(on(ofParameter).isEmpty());
      }
    }
    for (Class<?> implemented : type.getInterfaces()) {
      if (implemented != Serializable.class && implemented != Comparable.class) {
        requireNone(implemented, Set.of());
      }
    }
  }

  static List<Annotation> on(AnnotatedElement element) {
    return on(element.getDeclaredAnnotations());
  }

  /** Those that Jackson may heed: its own, bundles of its own, and those of Java's beans. */
  static List<Annotation> on(Annotation[] all) {
    List<Annotation> marks = new ArrayList<>();
    for (Annotation one : all) {
      String name = one.annotationType().getName();
      boolean heeded =
          Library.JACKSON.has(name)
              || name.startsWith("tools.jackson.")
              || name.startsWith("java.beans.");
      for (Annotation above : one.annotationType().getAnnotations()) {
        heeded |= Library.JACKSON.has(above.annotationType().getName());
      }
      if (heeded) {
        marks.add(one);
      }
    }
    return marks;
  }
}
