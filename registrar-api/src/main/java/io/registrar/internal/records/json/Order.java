package io.registrar.internal.records.json;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.PriorityBlockingQueue;
import org.jspecify.annotations.Nullable;

/** What is known of the order in which a set or a map iterates. */
enum Order {
  /** It follows from the insertions or a comparator, and so is data. */
  CHOSEN,
  /** It follows from hashes, and may differ between equal collections and between processes. */
  NONE,
  /** The class does not say. The order is stored, but need not come back. */
  UNKNOWN;

  private static final Class<?> FROZEN_MAP = Map.of().getClass();

  /** Of a set or a map. */
  static Order of(Object all) {
    Class<?> type = all.getClass();
    if (type == FROZEN_MAP) {
      return NONE;
    } else if (all instanceof LinkedHashMap || all instanceof LinkedHashSet) {
      return CHOSEN;
    } else if (all instanceof HashMap
        || all instanceof HashSet
        || type.getName().startsWith("java.util.ImmutableCollections$")) {
      return NONE;
    } else if (all instanceof EnumSet
        || all instanceof EnumMap
        || all instanceof CopyOnWriteArraySet
        || all instanceof SortedSet
        || all instanceof SortedMap) {
      return CHOSEN;
    }
    Set<?> keys = keys(all);
    Spliterator<?> walk = keys.spliterator();
    if (walk.hasCharacteristics(Spliterator.ORDERED)) {
      return CHOSEN;
    }
    // Many sets that have an order do not report it, so its absence needs a sign of its own.
    boolean hashed =
        Shapes.isOfJdk(type)
            && (walk.getClass().getName().contains("HashMap$") || refusesNull(keys));
    return hashed ? NONE : UNKNOWN;
  }

  /** Behind a wrapper, only this tells {@code Set.of}, {@code Map.of} and {@code Hashtable}. */
  private static boolean refusesNull(Set<?> keys) {
    try {
      var unused = keys.contains(null);
      return false;
    } catch (NullPointerException refused) {
      return true;
    }
  }

  /** The comparator of a collection or a map; null if it has none, or the natural one. */
  static @Nullable Comparator<?> comparatorOf(Object all) {
    Comparator<?> comparator = null;
    if (all.getClass() == FROZEN_MAP || all.getClass() == LinkedHashMap.class) {
      return null; // asking for an interface that a class lacks is slow
    } else if (all instanceof SortedSet<?> set) {
      comparator = set.comparator();
    } else if (all instanceof SortedMap<?, ?> map) {
      comparator = map.comparator();
    } else if (all instanceof PriorityQueue<?> queue) {
      comparator = queue.comparator();
    } else if (all instanceof PriorityBlockingQueue<?> queue) {
      comparator = queue.comparator();
    } else if ((all instanceof Set || all instanceof Map)
        && all.getClass().getName().startsWith("java.util.Collections$")) {
      Spliterator<?> walk = keys(all).spliterator();
      comparator = walk.hasCharacteristics(Spliterator.SORTED) ? walk.getComparator() : null;
    }
    boolean natural =
        comparator == null
            || comparator.equals(Comparator.naturalOrder())
            || comparator.getClass().getName().endsWith(".collect.NaturalOrdering"); // Guava's
    return natural ? null : comparator;
  }

  static Set<?> keys(Object all) {
    return all instanceof Map<?, ?> map ? map.keySet() : (Set<?>) all;
  }
}
