package io.registrar.internal.registrar.request;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The fields of an embedder's class that count in a {@link RequestFingerprint}. */
final class RequestFields extends ClassValue<RequestFields.Layout> {
  /**
   * @param unset what the field holds if nobody sets it: null, 0 or false
   */
  record Part(Field field, @Nullable Object unset) {
    static Part of(Field field) {
      return new Part(field, Array.get(Array.newInstance(field.getType(), 1), 0));
    }

    String name() {
      return field.getName();
    }

    /** Null if it is unset, so that a field which a later version adds changes nothing. */
    @Nullable Object in(Object owner) {
      try {
        Object value = field.get(owner);
        return Objects.equals(value, unset) ? null : value;
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(field + " was accessible, and no longer is", e);
      }
    }
  }

  /**
   * @param concealed what a compiler has added for captured variables and delegates. Their names do
   *     not last, so they cannot count
   */
  record Layout(List<Part> parts, List<Part> concealed) {}

  /**
   * The fields that count in this object.
   *
   * @throws IllegalArgumentException if it has content elsewhere, so that another request could get
   *     its fingerprint
   */
  @SuppressWarnings("ReferenceEquality") // a delegate may be a field that counts, as with "by map"
  List<Part> of(Object owner) {
    Layout layout = get(owner.getClass());
    for (Part field : layout.concealed()) {
      Object held = field.in(owner);
      if (!field.name().contains("$delegate")
          || layout.parts().stream().noneMatch(it -> it.in(owner) == held)) {
        throw unfit(
            owner.getClass(),
            "its field '"
                + field.name()
                + "' holds a captured variable or a delegate; keep that content in a plain field");
      }
    }
    return layout.parts();
  }

  @Override
  protected Layout computeValue(Class<?> type) {
    // An iterable such as a JSON tree or a heap has fields that do not reflect its content.
    if (Iterable.class.isAssignableFrom(type)) {
      throw unfit(type, "its order may mean nothing; use a List, a Set or a Map");
    }
    if (type.isAnonymousClass() || type.isHidden() || type == Object.class) {
      throw unfit(type, "it has no content under a lasting name; use a record");
    }
    List<Part> parts = new ArrayList<>();
    List<Part> concealed = new ArrayList<>();
    List<String> ignored = new ArrayList<>();
    Class<?> owner = type;
    while (owner != Object.class && owner != Record.class) {
      if (isJavas(owner)) {
        throw unfit(type, "its fields may change with Java's release; use a text or a number");
      }
      for (Field field : owner.getDeclaredFields()) {
        if (counts(field) || isConcealed(field)) {
          if (!field.trySetAccessible()) {
            throw unfit(type, "its fields cannot be read; open " + owner.getPackageName());
          }
          (counts(field) ? parts : concealed).add(Part.of(field));
        } else if (Modifier.isTransient(field.getModifiers())
            && !Modifier.isStatic(field.getModifiers())
            && !field.isSynthetic()) {
          ignored.add(field.getName());
        }
      }
      owner = Objects.requireNonNull(owner.getSuperclass());
    }
    if (parts.isEmpty() && concealed.isEmpty() && !ignored.isEmpty()) {
      throw unfit(
          type,
          "none of its fields counts, such as '"
              + ignored.get(0)
              + "'; use a record, a List, a Set or a Map");
    }
    return new Layout(List.copyOf(parts), List.copyOf(concealed));
  }

  static boolean counts(Field field) {
    return isLasting(field) && !field.isSynthetic() && !field.getName().endsWith("$delegate");
  }

  /** Neither the enclosing object nor Kotlin's "by lazy" is content. */
  private static boolean isConcealed(Field field) {
    return isLasting(field)
        && !counts(field)
        && !field.getName().startsWith("this$")
        && !field.getType().getName().equals("kotlin.Lazy");
  }

  static boolean isLasting(Field field) {
    return !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers());
  }

  static boolean isJavas(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
  }

  static IllegalArgumentException unfit(Class<?> type, String why) {
    return new IllegalArgumentException(
        "a request with a " + type.getName() + " has no fingerprint, because " + why);
  }
}
