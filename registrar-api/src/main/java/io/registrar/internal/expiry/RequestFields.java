package io.registrar.internal.expiry;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The fields of an embedder's class that count in a {@link RequestFingerprint}. */
final class RequestFields extends ClassValue<List<RequestFields.Part>> {
  /**
   * @param unset what the field holds if nobody sets it: null, 0 or false
   */
  record Part(Field field, @Nullable Object unset) {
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

  @Override
  protected List<Part> computeValue(Class<?> type) {
    // Such as a tree of JSON, or a queue in the order of its heap: its fields are not its content.
    if (Iterable.class.isAssignableFrom(type)) {
      throw unfit(type, "its order may mean nothing; use a List, a Set or a Map");
    }
    if (type.isAnonymousClass() || type.isHidden() || type == Object.class) {
      throw unfit(type, "it has no content under a lasting name; use a record");
    }
    List<Part> parts = new ArrayList<>();
    Class<?> owner = type;
    while (owner != Object.class && owner != Record.class) {
      ClassLoader loader = owner.getClassLoader();
      if (loader == null || loader.equals(ClassLoader.getPlatformClassLoader())) {
        throw unfit(type, "its fields may change with Java's release; use a text or a number");
      }
      for (Field field : owner.getDeclaredFields()) {
        if (counts(field)) {
          if (!field.trySetAccessible()) {
            throw unfit(type, "its fields cannot be read; open " + owner.getPackageName());
          }
          parts.add(new Part(field, Array.get(Array.newInstance(field.getType(), 1), 0)));
        }
      }
      owner = Objects.requireNonNull(owner.getSuperclass());
    }
    return List.copyOf(parts);
  }

  private static boolean counts(Field field) {
    return !Modifier.isStatic(field.getModifiers())
        && !Modifier.isTransient(field.getModifiers())
        && !field.isSynthetic()
        && !field.getName().endsWith("$delegate"); // Kotlin's for "by lazy"
  }

  private static IllegalArgumentException unfit(Class<?> type, String why) {
    return new IllegalArgumentException(
        "a request with a " + type.getName() + " has no fingerprint, because " + why);
  }
}
