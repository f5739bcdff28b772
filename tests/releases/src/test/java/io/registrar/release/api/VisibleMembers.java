package io.registrar.release.api;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** What a program in another package sees of a type, declared or inherited. */
final class VisibleMembers {
  private static final int VISIBLE = Modifier.PUBLIC | Modifier.PROTECTED;
  private static final Set<String> OF_EVERY_OBJECT =
      Set.of("toString[]", "hashCode[]", "equals[class java.lang.Object]");

  private VisibleMembers() {}

  static boolean isVisible(Class<?> type) {
    return (type.getModifiers() & VISIBLE) != 0
        && (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
  }

  static Stream<Constructor<?>> constructors(Class<?> type) {
    return Stream.of(type.getDeclaredConstructors()).filter(VisibleMembers::isVisible);
  }

  static Stream<Method> methods(Class<?> type) {
    Stream<Method> declared = classes(type).flatMap(it -> Stream.of(it.getDeclaredMethods()));
    Set<String> overridden = new HashSet<>(OF_EVERY_OBJECT);
    // getMethods() alone lacks protected methods, and has only a bridge for a hidden superclass's.
    return Stream.concat(declared, Stream.of(type.getMethods()))
        .filter(method -> !Modifier.isAbstract(method.getModifiers()) || isOwed(type, method))
        .filter(method -> isVisible(method) && overridden.add(key(method)));
  }

  /** Whether no subclass, up to this type, implements an abstract method. */
  private static boolean isOwed(Class<?> type, Method method) {
    return classes(type)
        .takeWhile(it -> it != method.getDeclaringClass())
        .flatMap(it -> Stream.of(it.getDeclaredMethods()))
        .noneMatch(it -> key(it).equals(key(method)));
  }

  static Stream<Field> fields(Class<?> type) {
    Stream<Field> declared = classes(type).flatMap(it -> Stream.of(it.getDeclaredFields()));
    Set<String> hidden = new HashSet<>();
    return Stream.concat(declared, Stream.of(type.getFields()))
        .filter(field -> hidden.add(field.getName()) && isVisible(field));
  }

  private static Stream<Class<?>> classes(Class<?> type) {
    return Stream.iterate(type, Objects::nonNull, Class::getSuperclass);
  }

  private static boolean isVisible(Member member) {
    return (member.getModifiers() & VISIBLE) != 0 && !member.isSynthetic();
  }

  private static String key(Method method) {
    return method.getName() + Arrays.toString(method.getParameterTypes());
  }
}
