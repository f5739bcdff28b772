package io.registrar.internal.records.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.internal.records.json.Shapes.Shape;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds each element's copy in a set or a map. A {@link ValueComparison} decides every pair; keys
 * only say which pairs are tried, so that the cost grows with the number of elements.
 */
final class Twins {
  /** How many elements with the same hash are tried, before the JSON tells them apart. */
  private static final int FEW = 2;

  private final ValueComparison comparison;

  /** Comparing a pair again would multiply the cost at each level of nesting. */
  private final Map<Pair, Loss> differing = new HashMap<>();

  @SuppressWarnings("ReferenceEquality")
  private record Pair(@Nullable Object put, @Nullable Object back) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Pair that && put == that.put && back == that.back;
    }

    @Override
    public int hashCode() {
      return 31 * System.identityHashCode(put) + System.identityHashCode(back);
    }
  }

  Twins(ValueComparison comparison) {
    this.comparison = comparison;
  }

  /** For collections whose order is data: tells another order from other elements. */
  @Nullable Loss inOrder(Collection<?> put, Collection<?> back) {
    Iterator<?> others = back.iterator();
    for (Object one : put) {
      if (!others.hasNext() || difference(one, others.next()) != null) {
        return Objects.requireNonNullElse(match(put, back), Loss.ORDER);
      }
    }
    return Loss.unless(!others.hasNext());
  }

  private @Nullable Loss difference(@Nullable Object put, @Nullable Object back) {
    Loss loss = differing.isEmpty() ? null : differing.get(new Pair(put, back));
    if (loss == null && (loss = comparison.ofCandidates(put, back)) != null) {
      differing.put(new Pair(put, back), loss);
    }
    return loss;
  }

  /** The first difference in any order, or null. */
  @Nullable Loss match(Collection<?> put, Collection<?> back) {
    if (put.size() != back.size()) {
      return Loss.CONTENT;
    }
    List<@Nullable Object> single = new ArrayList<>(put);
    List<@Nullable Object> left = new ArrayList<>(back);
    if (single.size() > FEW) {
      removePairs(single, left, one -> hash(one, ChronoUnit.NANOS), FEW);
    }
    if (comparison.shapes.isOfOwnCodec()) {
      // The finest first, so that no time takes the copy of another one in the same second.
      for (ChronoUnit unit : Times.CUTS) {
        if (single.size() > 1) {
          removePairs(single, left, one -> hash(one, unit), FEW);
        }
      }
    }
    if (single.size() > FEW) {
      removePairs(single, left, this::json, Integer.MAX_VALUE);
    }
    for (Object one : single) {
      if (!takeTwin(
          one,
          left,
          Integer.MAX_VALUE)) { // its copy has the same JSON, and shows which field is lost
        int copy = left.stream().map(this::json).toList().indexOf(json(one));
        if (copy < 0) { // a time that its field's pattern has changed
          List<Integer> hashes = left.stream().map(it -> hash(it, ChronoUnit.SECONDS)).toList();
          copy = hashes.indexOf(hash(one, ChronoUnit.SECONDS));
        }
        return Objects.requireNonNull(difference(one, left.get(Math.max(0, copy))));
      }
    }
    return null;
  }

  private void removePairs(
      List<@Nullable Object> put,
      List<@Nullable Object> back,
      Function<@Nullable Object, Object> key,
      int tries) {
    Map<Object, List<@Nullable Object>> byKey = new HashMap<>(2 * back.size());
    for (Object one : back) {
      byKey.computeIfAbsent(key.apply(one), any -> new ArrayList<>(1)).add(one);
    }
    put.removeIf(one -> takeTwin(one, byKey.getOrDefault(key.apply(one), List.of()), tries));
    back.clear();
    if (!put.isEmpty()) {
      byKey.values().forEach(back::addAll);
    }
  }

  private boolean takeTwin(@Nullable Object put, List<@Nullable Object> candidates, int tries) {
    for (int i = candidates.size() - 1; i >= 0 && tries-- > 0; i--) {
      if (difference(put, candidates.get(i)) == null) {
        candidates.remove(i);
        return true;
      }
    }
    return false;
  }

  private int hash(@Nullable Object value, ChronoUnit ofTimes) {
    return hash(value, ofTimes, 3);
  }

  /** Calls no method of the embedder's, whose hashes may be those of identities. */
  private int hash(@Nullable Object value, ChronoUnit ofTimes, int depth) {
    if (value == null || value instanceof String) {
      return Objects.hashCode(value);
    } else if (value instanceof Map.Entry<?, ?> entry && Shapes.isOfJdk(entry.getClass())) {
      return hash(entry.getKey(), ofTimes, depth);
    }
    Shape shape = comparison.shapes.get(value.getClass());
    boolean byValue = shape.kind() == Shapes.Kind.VALUE || shape.kind() == Shapes.Kind.EQUALS;
    int hash = byValue ? Times.hash(value, ofTimes) : 0;
    if (depth > 0 && shape.kind() == Shapes.Kind.FIELDS) {
      for (Slot slot : shape.slots()) {
        hash = 31 * hash + (slot.supplied() ? 0 : hash(slot.in(value), ofTimes, depth - 1));
      }
    }
    return hash;
  }

  private String json(@Nullable Object value) {
    try {
      return new String(SortingGenerator.write(comparison.shapes.mapper.writer(), value), UTF_8);
    } catch (IOException writtenOtherwise) { // as by a codec of the user's
      return "";
    }
  }
}
