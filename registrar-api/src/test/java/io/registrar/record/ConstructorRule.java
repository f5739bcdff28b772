package io.registrar.record;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** What an embedder's constructor may do with a component. Each gives the same in every process. */
enum ConstructorRule {
  KEEPS(value -> value),
  REJECTS_INTEGERS(rejecting(value -> value instanceof Integer)),
  REJECTS_DECIMALS(rejecting(value -> value instanceof BigDecimal)),
  REJECTS_FALLING_VALUES(
      rejecting(value -> value instanceof Map<?, ?> map && !isSorted(map.values()))),
  REJECTS_UNSORTED_SETS(rejecting(value -> value instanceof Set<?> set && !isSorted(set))),
  DROPS_A_PREFIX(value -> value instanceof String text ? text.replaceFirst("^B", "") : value),
  SORTS(value -> value instanceof Set<?> set ? new TreeSet<>(set) : value),
  KEEPS_THE_FIRST_OF_A_SET(
      value ->
          value instanceof Set<?> set
              ? new LinkedHashSet<>(set.stream().limit(1).toList())
              : value);

  /** The rule of the type that this thread is trying. */
  static final ThreadLocal<ConstructorRule> CURRENT = ThreadLocal.withInitial(() -> KEEPS);

  @SuppressWarnings("ImmutableEnumChecker") // each is a pure function
  private final UnaryOperator<Object> rule;

  ConstructorRule(UnaryOperator<Object> rule) {
    this.rule = rule;
  }

  @SuppressWarnings("unchecked") // each rule keeps the declared type
  static <T> T applyTo(T component) {
    return (T) CURRENT.get().rule.apply(component);
  }

  private static UnaryOperator<Object> rejecting(Predicate<Object> wrong) {
    return value -> {
      if (wrong.test(value)) {
        throw new IllegalArgumentException("the constructor rejects " + value);
      }
      return value;
    };
  }

  private static boolean isSorted(Collection<?> values) {
    List<String> texts = values.stream().map(String::valueOf).toList();
    return texts.equals(texts.stream().sorted().toList());
  }
}
