package io.registrar.internal.records.json;

import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The part of a {@link ValueComparison} for arrays, collections, maps and the JDK's holders. */
record Containers(ValueComparison comparison, Declared declared) {
  /** The first difference in what they hold, or in its order; or null. */
  @Nullable Loss of(Object put, Object back) {
    if (put instanceof List<?> some && back instanceof List<?> other) {
      return inOrder(some, other);
    } else if (put instanceof Map<?, ?> some && back instanceof Map<?, ?> other) {
      return hasComparatorOf(put, back) ? inMap(some, other) : Loss.COMPARATOR;
    } else if (put instanceof Collection<?> some
        && back instanceof Collection<?> other
        && mayStandFor(some, other)) {
      return hasComparatorOf(put, back) ? inCollection(some, other) : Loss.COMPARATOR;
    } else if (put instanceof Object[] some && back instanceof Object[] other) {
      return inOrder(Arrays.asList(some), Arrays.asList(other));
    } else if (put instanceof Optional<?> some && back instanceof Optional<?> other) {
      return some.isPresent()
          ? comparison.of(some.get(), other.orElse(null))
          : Loss.unless(other.isEmpty());
    } else if (put instanceof AtomicReference<?> some && back instanceof AtomicReference<?> other) {
      return comparison.of(some.get(), other.get());
    } else if (put instanceof Map.Entry<?, ?> some && back instanceof Map.Entry<?, ?> other) {
      Loss loss = comparison.of(some.getKey(), other.getKey());
      return loss != null ? loss : comparison.of(some.getValue(), other.getValue());
    }
    return put.getClass() == back.getClass()
        ? Loss.unless(Objects.deepEquals(put, back))
        : Loss.ofClass(put.getClass(), back.getClass());
  }

  private boolean mayStandFor(Collection<?> put, Collection<?> back) {
    if (isHeap(put)) {
      return isHeap(back);
    }
    return declared.anyCollection()
        || ((back instanceof Set || !(put instanceof Set))
            && (back instanceof Queue || !(put instanceof Queue)));
  }

  private static boolean isHeap(Collection<?> all) {
    return all instanceof PriorityQueue || all instanceof PriorityBlockingQueue;
  }

  /** A constructor may make its comparator anew. The order of the elements is compared too. */
  private static boolean hasComparatorOf(Object put, Object back) {
    Comparator<?> one = Order.comparatorOf(put);
    Comparator<?> other = one == null ? null : Order.comparatorOf(back);
    return one == null || (other != null && one.getClass() == other.getClass());
  }

  private @Nullable Loss inCollection(Collection<?> put, Collection<?> back) {
    boolean ordered =
        put instanceof Set
            ? mustKeepOrder(put, back)
            : !isHeap(put) && (back instanceof List || back instanceof Queue);
    return ordered
        ? new Twins(comparison).inOrder(put, back)
        : new Twins(comparison).match(put, back);
  }

  /** A codec of the user's that reads into a set or a map without an order has chosen so. */
  private boolean mustKeepOrder(Object put, Object back) {
    return Order.of(put) == Order.CHOSEN
        && !(comparison.shapes.isOfOwnCodec()
            && (back instanceof Set || back instanceof Map)
            && Order.of(back) != Order.CHOSEN);
  }

  /** Defaults are no entries, so only a reader that gets Properties can miss them. */
  private static boolean losesDefaults(Map<?, ?> put, Map<?, ?> back) {
    return put instanceof Properties some
        && back instanceof Properties other
        && some.stringPropertyNames().stream()
            .filter(name -> !(some.get(name) instanceof String))
            .anyMatch(name -> !Objects.equals(some.getProperty(name), other.getProperty(name)));
  }

  private @Nullable Loss inMap(Map<?, ?> put, Map<?, ?> back) {
    if (put.size() != back.size()) {
      return Loss.CONTENT;
    } else if (losesDefaults(put, back)) {
      return Loss.DEFAULTS;
    } else if (put.size() > 1 && mustKeepOrder(put, back)) {
      return new Twins(comparison).inOrder(entries(put), entries(back));
    }
    for (Map.Entry<?, ?> entry : put.entrySet()) {
      Object other = entry.getKey() instanceof String key ? back.get(key) : null;
      if (other == null && !(entry.getKey() instanceof String key && back.containsKey(key))) {
        return new Twins(comparison).match(entries(put), entries(back));
      }
      Loss loss = comparison.of(entry.getValue(), other);
      if (loss != null) {
        return loss;
      }
    }
    return null;
  }

  /** A map's own entries may be of any class, and may be reused. */
  private static List<Map.Entry<?, ?>> entries(Map<?, ?> map) {
    List<Map.Entry<?, ?>> entries = new ArrayList<>(map.size());
    map.forEach((key, value) -> entries.add(new AbstractMap.SimpleImmutableEntry<>(key, value)));
    return entries;
  }

  private @Nullable Loss inOrder(Collection<?> put, Collection<?> back) {
    Loss loss = Loss.unless(put.size() == back.size());
    Iterator<?> others = back.iterator();
    for (Iterator<?> some = put.iterator(); loss == null && some.hasNext(); ) {
      loss = comparison.of(some.next(), others.next());
    }
    return loss;
  }
}
