package io.registrar.release.api;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The signatures of one type, read by reflection. */
final class TypeSignatures {
  /** Constants that say which format is the newest: a release raises them by design. */
  private static final Set<String> RAISED = Set.of("FORMAT", "NEWEST_LEVEL", "CONTRACT_VERSION");

  private final Class<?> type;
  private final List<Signature> own = new ArrayList<>();
  private final List<Signature> incidental = new ArrayList<>();

  TypeSignatures(Class<?> type) {
    this.type = type;
    if (VisibleMembers.isVisible(type)) {
      addType();
      addSupertypes(type);
      VisibleMembers.constructors(type).forEach(this::add);
      VisibleMembers.methods(type).forEach(this::add);
      VisibleMembers.fields(type).forEach(this::add);
    }
  }

  /** What a release promises. */
  List<Signature> promised() {
    return own;
  }

  /** All that a program can use. */
  List<Signature> offered() {
    return Stream.concat(own.stream(), incidental.stream()).toList();
  }

  private void addType() {
    // An enum is final, sealed or abstract depending on its constants' bodies.
    int mask = type.isEnum() || type.isRecord() ? 0 : Modifier.FINAL;
    mask |= type.isEnum() || type.isInterface() ? 0 : Modifier.ABSTRACT;
    Set<String> limits = limits(type.getModifiers() & (mask | Modifier.PROTECTED));
    if (type.isSealed() && !type.isEnum()) {
      limits.add("sealed");
    }
    own.add(signature("is " + kind() + variables(type.getTypeParameters()), limits));
  }

  private String kind() {
    if (type.isInterface()) {
      return type.isAnnotation() ? "annotation" : "interface";
    }
    if (type.isEnum() || type.isRecord()) {
      return type.isEnum() ? "enum" : "record";
    }
    return type.isMemberClass() && !Modifier.isStatic(type.getModifiers())
        ? "inner class"
        : "class";
  }

  private void addSupertypes(Class<?> below) {
    List<Type> above = new ArrayList<>(List.of(below.getGenericInterfaces()));
    if (below.getSuperclass() != null) {
      above.add(below.getGenericSuperclass());
    }
    for (Type supertype : above) {
      Class<?> raw =
          (Class<?>) (supertype instanceof ParameterizedType some ? some.getRawType() : supertype);
      if (VisibleMembers.isVisible(raw)
          && !Set.of(Object.class, Record.class, Enum.class).contains(raw)) {
        listFor(below).add(signature("extends " + supertype.getTypeName(), Set.of()));
      }
      addSupertypes(raw);
    }
  }

  private void add(Constructor<?> constructor) {
    own.add(signature("new" + call(constructor) + thrown(constructor), limits(constructor)));
  }

  private void add(Method method) {
    String result = method.getGenericReturnType().getTypeName();
    String declaration = method.getName() + call(method) + ": " + result + thrown(method);
    Set<String> limits = limits(method);
    if (method.getDefaultValue() != null) {
      limits.remove("abstract");
    }
    (limits.contains("abstract") ? own : listFor(method.getDeclaringClass()))
        .add(signature(scope(method) + "method " + declaration, limits));
  }

  private void add(Field field) {
    String declaration = field.getName() + ": " + field.getGenericType().getTypeName();
    listFor(field.getDeclaringClass())
        .add(signature(scope(field) + "field " + declaration + value(field), limits(field)));
  }

  /** A constant is compiled into its users, so they would keep the old value. */
  private static String value(Field field) {
    boolean constant =
        Modifier.isStatic(field.getModifiers())
            && Modifier.isFinal(field.getModifiers())
            && (field.getType().isPrimitive() || field.getType() == String.class);
    if (!constant || RAISED.contains(field.getName()) || !field.trySetAccessible()) {
      return "";
    }
    try {
      Object value = field.get(null);
      return " = " + (value instanceof String text ? '"' + text.replace("\n", "\\n") + '"' : value);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(field + " cannot be read", e);
    }
  }

  private static String call(Executable executable) {
    String parameters =
        Stream.of(executable.getGenericParameterTypes())
            .map(Type::getTypeName)
            .collect(joining(", ", "(", ")"));
    return variables(executable.getTypeParameters())
        + (executable.isVarArgs() ? parameters.replaceFirst("\\[]\\)$", "...)") : parameters);
  }

  private static String thrown(Executable executable) {
    Set<String> checked = new TreeSet<>();
    for (Type thrown : executable.getGenericExceptionTypes()) {
      if (!(thrown instanceof Class<?> plain
          && (RuntimeException.class.isAssignableFrom(plain)
              || Error.class.isAssignableFrom(plain)))) {
        checked.add(thrown.getTypeName());
      }
    }
    return checked.isEmpty() ? "" : " throws " + String.join(", ", checked);
  }

  private static String variables(TypeVariable<?>[] variables) {
    List<String> all = new ArrayList<>();
    for (TypeVariable<?> variable : variables) {
      String bounds =
          Stream.of(variable.getBounds()).map(Type::getTypeName).collect(joining(" & "));
      all.add(variable + (bounds.equals("java.lang.Object") ? "" : " extends " + bounds));
    }
    return all.isEmpty() ? "" : "<" + String.join(", ", all) + ">";
  }

  private static String scope(Member member) {
    return Modifier.isStatic(member.getModifiers()) ? "static " : "";
  }

  private Set<String> limits(Member member) {
    boolean finalMatters = member instanceof Field || !Modifier.isFinal(type.getModifiers());
    int mask = Modifier.PROTECTED | Modifier.ABSTRACT | (finalMatters ? Modifier.FINAL : 0);
    return limits(member.getModifiers() & mask);
  }

  private static Set<String> limits(int modifiers) {
    return new TreeSet<>(
        modifiers == 0 ? List.of() : List.of(Modifier.toString(modifiers).split(" ")));
  }

  /** The JDK's members differ between its versions; hidden interfaces hold the kit's test cases. */
  private List<Signature> listFor(Class<?> declaring) {
    boolean hidden = declaring.isInterface() && !VisibleMembers.isVisible(declaring);
    return hidden || declaring.getModule().isNamed() ? incidental : own;
  }

  private Signature signature(String declaration, Set<String> limits) {
    return new Signature(
        type.getName(), declaration.replaceAll("\\bjava\\.lang\\.(?=[A-Z])", ""), limits);
  }
}
