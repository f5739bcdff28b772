package io.registrar.record;

import java.lang.reflect.Array;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** Each place in a container of the JDK that can hold an object of the embedder's. */
enum GeneratedContainer {
  LIST("List<?>"),
  HASHED_SET("Set<?>"),
  ORDERED_SET("Set<?>"),
  SORTED_SET("SortedSet<?>"),
  QUEUE("Queue<?>"),
  DEQUE("Deque<?>"),
  HEAP("PriorityQueue<?>"),
  HASHED_KEY("Map<?, String>"),
  ORDERED_KEY("Map<?, String>"),
  SORTED_KEY("SortedMap<?, String>"),
  HASHED_VALUE("Map<String, ?>"),
  ORDERED_VALUE("Map<String, ?>"),
  VALUE_OF_NUMBER("Map<Integer, ?>"),
  ARRAY("?[]"),
  OPTIONAL("Optional<?>"),
  REFERENCE("AtomicReference<?>"),
  ENTRY_KEY("Map.Entry<?, String>"),
  ENTRY_VALUE("Map.Entry<String, ?>");

  private final String type;

  GeneratedContainer(String type) {
    this.type = type;
  }

  String typeAround(String element) {
    return type.replace("?", element);
  }

  boolean hasOrder() {
    return !Set.of(HASHED_SET, HEAP, HASHED_KEY, HASHED_VALUE, VALUE_OF_NUMBER).contains(this);
  }

  /**
   * @param some comparable, unequal and at least one; a holder takes the first
   */
  @SuppressWarnings("JdkObsolete") // a LinkedList is a queue that has an equals
  Object around(List<Object> some) {
    Object first = some.get(0);
    return switch (this) {
      case LIST -> new ArrayList<>(some);
      case HASHED_SET -> new HashSet<>(some);
      case ORDERED_SET -> new LinkedHashSet<>(some);
      case SORTED_SET -> new TreeSet<>(some);
      case QUEUE -> new LinkedList<>(some);
      case DEQUE -> new ArrayDeque<>(some);
      case HEAP -> new PriorityQueue<>(some);
      case HASHED_KEY -> new HashMap<>(asKeys(some));
      case ORDERED_KEY -> asKeys(some);
      case SORTED_KEY -> new TreeMap<>(asKeys(some));
      case HASHED_VALUE -> new HashMap<>(asValues(some, Object::toString));
      case ORDERED_VALUE -> asValues(some, Object::toString);
      case VALUE_OF_NUMBER -> new HashMap<>(asValues(some, some::indexOf));
      case ARRAY -> some.toArray((Object[]) Array.newInstance(first.getClass(), 0));
      case OPTIONAL -> Optional.of(first);
      case REFERENCE -> new AtomicReference<>(first);
      case ENTRY_KEY -> Map.entry(first, "value");
      case ENTRY_VALUE -> Map.entry("key", first);
    };
  }

  private static Map<Object, String> asKeys(List<Object> some) {
    Map<Object, String> map = new LinkedHashMap<>();
    some.forEach(one -> map.put(one, "value"));
    return map;
  }

  private static Map<Object, Object> asValues(List<Object> some, Function<Object, Object> key) {
    Map<Object, Object> map = new LinkedHashMap<>();
    some.forEach(one -> map.put(key.apply(one), one));
    return map;
  }
}
