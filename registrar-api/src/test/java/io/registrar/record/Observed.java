package io.registrar.record;

import java.io.Serializable;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/**
 * What a reader can tell of a value through its public methods. It reads no field, and calls no
 * {@code equals}.
 *
 * @param names what it is, and then what else a reader may get for it
 */
record Observed(List<String> names, List<Observed> parts, boolean ordered) implements Serializable {
  @SuppressWarnings("JavaUtilDate")
  static Observed of(Object value, Set<Object> unordered) throws ReflectiveOperationException {
    if (value == null
        || value.equals(Optional.empty())
        || (value instanceof AtomicReference<?> holder && holder.get() == null)) {
      return leaf("absent");
    }
    String name = value.getClass().getName();
    List<Object> parts = new ArrayList<>();
    if (value instanceof Optional<?> some) {
      parts.add(some.orElseThrow());
    } else if (value instanceof AtomicReference<?> holder) {
      parts.add(holder.get());
    } else if (value instanceof Map.Entry<?, ?> entry) {
      name = "entry";
      parts.addAll(Arrays.asList(entry.getKey(), entry.getValue()));
    } else if (value instanceof Object[] all) {
      parts.addAll(Arrays.asList(all));
    } else if (value instanceof Collection<?> all) {
      name = "elements";
      parts.addAll(all);
    } else if (value instanceof Map<?, ?> map) {
      name = "entries";
      map.forEach((key, one) -> parts.add(Arrays.asList(key, one)));
    } else if (name.startsWith("Generated$")) {
      Method[] methods = value.getClass().getMethods();
      Arrays.sort(methods, Comparator.comparing(Method::getName));
      for (Method method : methods) {
        if (method.getParameterCount() == 0
            && method.getDeclaringClass() != Object.class
            && !method.getName().matches("hashCode|toString")) {
          parts.add(method.invoke(value));
        }
      }
    } else if (value instanceof Double number && Double.isFinite(number)) {
      return leaf(name + " " + value, "java.math.BigDecimal " + BigDecimal.valueOf(number));
    } else if (value instanceof Date date) {
      return leaf(name + " " + date.toInstant());
    } else if (value instanceof Calendar calendar) {
      return leaf(calendar.toInstant() + " " + calendar.getTimeZone().getID());
    } else if (value instanceof Pattern pattern) {
      return leaf(pattern + " " + pattern.matcher("A").matches());
    } else {
      return leaf(name + " " + (value instanceof byte[] bytes ? Arrays.toString(bytes) : value));
    }
    List<Observed> observed = new ArrayList<>();
    for (Object part : parts) {
      observed.add(of(part, unordered));
    }
    return new Observed(List.of(name), observed, !unordered.contains(value));
  }

  private static Observed leaf(String... names) {
    return new Observed(List.of(names), List.of(), true);
  }

  /** Whether a reader that observes the other has got all of this. */
  boolean isAllIn(Observed read) {
    List<Observed> left = new ArrayList<>(read.parts);
    for (Observed part : parts) {
      Optional<Observed> same =
          left.stream().limit(ordered ? 1 : left.size()).filter(part::isAllIn).findFirst();
      if (same.isEmpty()) {
        return false;
      }
      left.remove(same.get());
    }
    return left.isEmpty() && names.contains(read.names.get(0));
  }
}
