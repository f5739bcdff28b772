package io.registrar.internal.records.json;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Finds the classes of all objects that a value holds, at any depth. */
final class HeldClasses {
  private HeldClasses() {}

  static Set<Class<?>> within(Object value, Shapes shapes) {
    Set<Class<?>> classes = new HashSet<>();
    Set<Object> met = Collections.newSetFromMap(new IdentityHashMap<>());
    met.add(value);
    for (Deque<Object> open = new ArrayDeque<>(met); !open.isEmpty(); ) {
      for (Object part : partsOf(open.pop(), shapes)) {
        if (part != null && met.add(part)) {
          classes.add(part.getClass());
          open.push(part);
        }
      }
    }
    return classes;
  }

  private static List<@Nullable Object> partsOf(Object value, Shapes shapes) {
    Shapes.Shape shape = shapes.get(value.getClass());
    List<@Nullable Object> parts = new ArrayList<>();
    shape.slots().forEach(slot -> parts.add(slot.in(value)));
    if (shape.kind() == Shapes.Kind.MODULE) {
      parts.addAll(shapes.partsOf(value));
    } else if (value instanceof Collection<?> all) {
      parts.addAll(all);
    } else if (value instanceof Map<?, ?> map) {
      parts.addAll(map.keySet());
      parts.addAll(map.values());
    } else if (value instanceof Object[] all) {
      parts.addAll(Arrays.asList(all));
    } else if (value instanceof Optional<?> one) {
      parts.add(one.orElse(null));
    } else if (value instanceof AtomicReference<?> one) {
      parts.add(one.get());
    } else if (value instanceof Map.Entry<?, ?> entry) {
      parts.add(entry.getKey());
      parts.add(entry.getValue());
    }
    return parts;
  }
}
