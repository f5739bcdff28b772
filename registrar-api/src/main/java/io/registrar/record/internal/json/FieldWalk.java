package io.registrar.record.internal.json;

import io.registrar.record.internal.json.Shapes.Shape;
import io.registrar.record.internal.json.Shapes.Slot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Walks two values side by side, field by field, to find what an embedder's {@code equals} hides.
 * Each method takes the {@code cover}: the outermost such {@code equals} above that part. A part
 * without cover has been compared already, so only a lost subclass is reported there.
 */
abstract class FieldWalk {
  /** Most values are flat, and need no set of the objects that were met. */
  private static final int UNWATCHED_DEPTH = 2;

  final Differences differences;
  private final Shapes shapes;
  private final List<String> path = new ArrayList<>(4);
  private @Nullable Set<Object> met;

  FieldWalk(Differences differences) {
    this.differences = differences;
    this.shapes = differences.mapping.shapes();
  }

  /** Two covered parts are not equal, and have no fields to go on with. */
  abstract void unequal(@Nullable Object put, @Nullable Object other, OwnEquals cover);

  /**
   * The other's class is a superclass of the first's. The walk goes on with their shared fields.
   */
  abstract void subclass(Object put, Object other, OwnEquals cover);

  /** Two covered parts have classes that differ in any other way. */
  abstract void otherClass(Object put, Object other, OwnEquals cover);

  /** Looks at one field of two objects, and may {@link #walk} its values. */
  abstract void field(Slot slot, Object put, Object other, OwnEquals cover);

  /** A value that cannot be examined is not refused for that. */
  final void run(Object put, @Nullable Object other) {
    try {
      walk(put, other, OwnEquals.NONE);
    } catch (RuntimeException | LinkageError | StackOverflowError e) {
      LoggerFactory.getLogger(FieldWalk.class).debug("cannot compare a {}", put.getClass(), e);
    }
  }

  /**
   * The names of the fields that lead here, each once. It has no index or key, which are values.
   */
  final String where() {
    return path.size() == 1 ? path.get(0) : String.join(".", new LinkedHashSet<>(path));
  }

  final List<Slot> slotsOf(Object value) {
    return TransparentTypes.isOfJdk(value.getClass())
        ? List.of()
        : shapes.get(value.getClass()).slots();
  }

  final void walk(@Nullable Object put, @Nullable Object other, OwnEquals cover) {
    if (put == null || other == null) {
      leaf(put, other, cover);
    } else if (put instanceof Optional<?> some && other instanceof Optional<?> others) {
      walk(some.orElse(null), others.orElse(null), cover);
    } else if (put instanceof Collection<?> some && other instanceof Collection<?> others) {
      elements(some, others, cover);
    } else if (put instanceof Map<?, ?> some && other instanceof Map<?, ?> others) {
      entries(some, others, cover);
    } else if (put instanceof Object[] some && other instanceof Object[] others) {
      elements(Arrays.asList(some), Arrays.asList(others), cover);
    } else if (put instanceof Enum || put.getClass().isArray()) {
      leaf(put, other, cover);
    } else {
      objects(put, other, cover);
    }
  }

  private void leaf(@Nullable Object put, @Nullable Object other, OwnEquals cover) {
    if (cover != OwnEquals.NONE && !Objects.deepEquals(put, other)) {
      unequal(put, other, cover);
    }
  }

  @SuppressWarnings("ReferenceEquality") // what both share, such as a service, is not walked
  private void objects(Object put, Object other, OwnEquals cover) {
    if (put == other) {
      return;
    }
    Class<?> type = put.getClass();
    boolean same = type == other.getClass();
    boolean derived = !same && other.getClass().isInstance(put);
    Shape shape = TransparentTypes.isOfJdk(type) ? null : shapes.get(type);
    OwnEquals within = shape == null ? cover : cover.or(shape.ownEquals());
    if (shape == null ? !derived : shape.isContainer()) {
      leaf(put, other, cover);
    } else if (same || derived) {
      if (derived) {
        subclass(put, other, within);
      }
      fields(same && shape != null ? shape.slots() : slotsOf(other), put, other, within);
    } else if (within != OwnEquals.NONE) {
      otherClass(put, other, within);
    }
  }

  private void fields(List<Slot> slots, Object put, Object other, OwnEquals cover) {
    if (path.size() >= UNWATCHED_DEPTH) { // objects may refer back to their owners
      if (met == null) {
        met = Collections.newSetFromMap(new IdentityHashMap<>());
      }
      if (!met.add(other)) {
        return;
      }
    }
    for (Slot slot : slots) {
      if (cover != OwnEquals.NONE || !slot.isTransparent()) {
        path.add(slot.field().getName());
        field(slot, put, other, cover);
        path.remove(path.size() - 1);
      }
    }
  }

  private void elements(Collection<?> put, Collection<?> other, OwnEquals cover) {
    if (put.size() != other.size()) {
      leaf(put, other, cover);
    } else if (other instanceof Set<?> set) {
      SetTwins.pair(put, set, differences, (one, twin) -> walk(one, twin, cover));
    } else {
      Iterator<?> twins = other.iterator();
      for (Object one : put) {
        walk(one, twins.next(), cover);
      }
    }
  }

  private void entries(Map<?, ?> put, Map<?, ?> other, OwnEquals cover) {
    if (put.size() != other.size()) {
      leaf(put, other, cover);
      return;
    }
    boolean ownKeys = false;
    for (Map.Entry<?, ?> entry : put.entrySet()) {
      Object key = entry.getKey();
      Object twin = other.get(key);
      if (twin == null && !other.containsKey(key)) {
        leaf(put, other, cover);
        return;
      }
      ownKeys |= key != null && !TransparentTypes.contain(key.getClass());
      walk(entry.getValue(), twin, cover);
    }
    if (ownKeys) {
      elements(put.keySet(), other.keySet(), cover);
    }
  }
}
