package io.registrar.record;

import io.registrar.record.GeneratedClasses.Shape;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;

/**
 * Draws collections of every usual class and order.
 *
 * @param unordered gets those that have no order, for the oracle
 */
record GeneratedCollections(GeneratedClasses draws, Set<Object> unordered) {
  private static final List<String> TEXTS =
      List.of("z", "a", "a b", "Q", "q", "\"}],", "\\", "\u00e9");

  Shape of(Shape part) {
    String of = part.type();
    return switch (draws.below(7)) {
      case 0 -> new Shape("List<" + of + ">", () -> some(part));
      case 1 -> new Shape("Deque<" + of + ">", () -> new ArrayDeque<>(some(part)));
      case 2 ->
          new Shape(
              "Collection<" + of + ">", () -> draws.below(2) == 0 ? some(part) : set(some(part)));
      // Unequal queues, or a list and a set, may come back as one element, which is refused.
      case 3 ->
          of.matches(".*(Collection|Deque|Queue).*")
              ? part
              : new Shape("Set<" + of + ">", () -> set(some(part)));
      case 4 ->
          new Shape("Map<Integer, " + of + ">", () -> map(List.of(10, 9, -1, 64), some(part)));
      // Jackson cannot tell the levels of a nested Optional apart.
      case 5 ->
          of.startsWith("Optional")
              ? part
              : new Shape(
                  "Optional<" + of + ">",
                  () -> draws.risks() ? Optional.empty() : Optional.of(part.values().call()));
      default -> new Shape("Map<String, " + of + ">", () -> map(TEXTS, some(part)));
    };
  }

  /** JSON as Jackson parses it, and now and then what a program has added. */
  Shape json() {
    return new Shape("Map<String, Object>", () -> map(TEXTS, jsonValues(2)));
  }

  private List<Object> jsonValues(int depth) throws Exception {
    return some(new Shape("Object", () -> jsonValue(depth)));
  }

  private Object jsonValue(int depth) throws Exception {
    if (draws.risks()) {
      return draws.pick(
          List.of(6L, 0.1f, 'c', Double.NaN, Instant.EPOCH, Set.of("a"), new int[] {1}));
    }
    return switch (depth == 0 ? 0 : draws.below(4)) {
      case 1 -> jsonValues(depth - 1);
      case 2 -> map(TEXTS, jsonValues(depth - 1));
      default ->
          draws.pick(
              List.of("text", true, 6, 1L << 40, 9.99, 12345678.0, 1e-5, 1e10, BigDecimal.TEN));
    };
  }

  private List<Object> some(Shape part) throws Exception {
    List<Object> some = new ArrayList<>();
    for (int left = draws.below(5); left > 0; left--) {
      some.add(part.values().call());
    }
    return some;
  }

  private Object set(List<Object> some) {
    return switch (draws.below(8)) {
      case 0 -> hashed(new HashSet<>(some));
      case 1 -> hashed(Set.copyOf(some));
      case 2 -> hashed(Collections.unmodifiableSet(new HashSet<>(some)));
      case 3 -> hashed(Collections.unmodifiableSet(Set.copyOf(some)));
      case 4 -> Collections.unmodifiableSet(new LinkedHashSet<>(some));
      case 5 -> new CopyOnWriteArraySet<>(some);
      case 6 -> Collections.synchronizedSet(new CopyOnWriteArraySet<>(some));
      default -> new LinkedHashSet<>(some);
    };
  }

  private <K extends Comparable<K>> Object map(List<K> keys, List<Object> values) {
    Map<K, Object> map = new LinkedHashMap<>();
    values.forEach(value -> map.put(draws.pick(keys), value));
    if (draws.risks()) {
      return Collections.unmodifiableMap(new TreeMap<>(map).descendingMap());
    }
    return switch (draws.below(7)) {
      case 0 -> hashed(new HashMap<>(map));
      case 1 -> hashed(Map.copyOf(map));
      case 2 -> hashed(new ConcurrentHashMap<>(map));
      case 3 -> hashed(Collections.unmodifiableMap(Map.copyOf(map)));
      case 4 -> Collections.unmodifiableMap(map);
      case 5 -> new TreeMap<>(map);
      default -> map;
    };
  }

  Object hashed(Object all) {
    unordered.add(all);
    return all;
  }
}
