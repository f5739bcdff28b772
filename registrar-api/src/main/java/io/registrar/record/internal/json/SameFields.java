package io.registrar.record.internal.json;

import io.registrar.record.internal.json.Shapes.Shape;
import io.registrar.record.internal.json.Shapes.Slot;
import java.lang.reflect.Field;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Spares the usual value a {@link FieldWalk}, which takes several times as long. */
final class SameFields {
  /** Also ends the search in objects that refer back to their owners. */
  private static final int DEEPEST = 12;

  private final Shapes shapes;
  private final boolean onlyExpected;

  private SameFields(Shapes shapes, boolean onlyExpected) {
    this.shapes = shapes;
    this.onlyExpected = onlyExpected;
  }

  /** Whether two values certainly have the same classes and fields; false if in doubt. */
  static boolean certainly(Object one, @Nullable Object other, Shapes shapes) {
    return new SameFields(shapes, false).compare(one, other);
  }

  /** As {@link #certainly}, but does not touch what a class leaves out, such as a lazy list. */
  static boolean afterRoundTrip(Object put, @Nullable Object back, Shapes shapes) {
    return new SameFields(shapes, true).compare(put, back);
  }

  private boolean compare(Object one, @Nullable Object other) {
    try {
      return same(one, other, 0);
    } catch (IllegalAccessException | RuntimeException | LinkageError | StackOverflowError e) {
      return false; // the walk meets the same failure, and logs it
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean same(@Nullable Object one, @Nullable Object other, int depth)
      throws IllegalAccessException {
    if (one == other || one == null || other == null || depth > DEEPEST) {
      return one == other;
    }
    // The embedder's classes come first, because a failed test for an interface is slow.
    Class<?> type = one.getClass();
    if (!(one instanceof Enum || type.isArray() || TransparentTypes.isOfJdk(type))) {
      Shape shape = shapes.get(type);
      if (!shape.isContainer()) {
        return type == other.getClass() && sameFields(shape, one, other, depth);
      }
    }
    if (one instanceof Optional<?> some) {
      return other instanceof Optional<?> others
          && same(some.orElse(null), others.orElse(null), depth + 1);
    } else if (one instanceof List<?> some) {
      return other instanceof List<?> others && sameElements(some, others, depth);
    } else if (one instanceof Map<?, ?> some) {
      return other instanceof Map<?, ?> others && sameEntries(some, others, depth);
    }
    return type == other.getClass()
        && TransparentTypes.isOfJdk(type)
        && !(one instanceof Iterable)
        && one.equals(other);
  }

  private boolean sameFields(Shape shape, Object one, Object other, int depth)
      throws IllegalAccessException {
    List<Slot> slots = shape.slots();
    for (int i = 0; i < slots.size(); i++) {
      Slot slot = slots.get(i);
      if (!(onlyExpected && slot.isExempt()) && !sameField(slot, one, other, depth)) {
        return false;
      }
    }
    return true;
  }

  private boolean sameField(Slot slot, Object one, Object other, int depth)
      throws IllegalAccessException {
    Field field = slot.field();
    if (field.getType() == int.class || field.getType() == long.class) { // spares two boxes
      return field.getLong(one) == field.getLong(other);
    }
    Object value = field.get(one);
    Object twin = field.get(other);
    if (!slot.isTransparent()) {
      return same(value, twin, depth + 1);
    }
    return field.getType().isArray()
        ? Objects.deepEquals(value, twin)
        : Objects.equals(value, twin);
  }

  private boolean sameElements(List<?> some, List<?> others, int depth)
      throws IllegalAccessException {
    Iterator<?> twins = others.iterator();
    for (Object one : some) {
      if (!twins.hasNext() || !same(one, twins.next(), depth + 1)) {
        return false;
      }
    }
    return !twins.hasNext();
  }

  private boolean sameEntries(Map<?, ?> some, Map<?, ?> others, int depth)
      throws IllegalAccessException {
    for (Map.Entry<?, ?> entry : some.entrySet()) {
      Object key = entry.getKey();
      Object twin = others.get(key);
      if (twin == null
          || !(key instanceof String || TransparentTypes.contain(key.getClass()))
          || !same(entry.getValue(), twin, depth + 1)) {
        return false;
      }
    }
    return some.size() == others.size();
  }
}
