package io.registrar.internal.records.json;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializerProvider;
import io.registrar.internal.records.json.Shapes.Shape;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Compares a value with what its bytes decode to: every object by its class and its fields, as
 * {@link Shapes} lists them. It never guesses which difference matters. For one use, by one thread.
 */
@SuppressWarnings("ReferenceEquality")
final class ValueComparison {
  /** How the libraries that have a module name their collections with an order. */
  private static final Pattern ORDERED =
      Pattern.compile("Sorted|Tree|Linked|Seq|ListMap|VectorMap");

  final Shapes shapes;

  /** The pairs that are the same unless a comparison that is under way fails; for cycles. */
  private @Nullable Map<Object, Object> paired;

  private final List<Object> pairedInOrder = new ArrayList<>();

  /** That of the field which is being compared. */
  private Declared declared;

  private ValueComparison(Shapes shapes, Declared declared) {
    this.shapes = shapes;
    this.declared = declared;
  }

  /**
   * @throws IllegalArgumentException if something would be lost; names the field and a remedy
   */
  static void requireWhole(Object put, Object back, Shapes shapes, Declared root) {
    Loss loss = new ValueComparison(shapes, root).of(put, back);
    if (loss != null) {
      throw new IllegalArgumentException(loss.explain());
    }
  }

  /** The first difference, or null. */
  @Nullable Loss of(@Nullable Object put, @Nullable Object back) {
    if (put == back
        || ((put instanceof String || put instanceof Double || put instanceof Long)
            && put.equals(back))) {
      return null;
    } else if (back == null) {
      return Loss.ABSENT;
    } else if (put == null) {
      return isAbsent(back) ? null : Loss.NULL;
    }
    Shape shape = shapes.get(put.getClass());
    boolean sameClass = put.getClass() == back.getClass();
    if (!sameClass && shape.needsItsClass()) {
      return isDecimalOf(put, back) ? null : Loss.ofClass(put.getClass(), back.getClass());
    }
    return switch (shape.kind()) {
      case VALUE ->
          put.equals(back) || isSameSum(put, back) ? null : Times.difference(put, back, shapes);
      case TEXT -> Loss.unless(text(put).equals(text(back)));
      case TREE ->
          back instanceof JsonNode tree
              ? Loss.unless(((JsonNode) put).equals(ValueComparison::ofLeaves, tree))
              : Loss.ofClass(put.getClass(), back.getClass());
      case CONTAINER -> {
        Loss loss = sameClass ? inFields(shape, put, back) : null;
        yield loss != null ? loss : new Containers(this, declared).of(put, back);
      }
      case MODULE -> inParts(put, back);
      case EQUALS ->
          put.equals(back)
              ? null
              : sameClass && !shape.slots().isEmpty() ? inFields(shape, put, back) : Loss.CONTENT;
      case FIELDS -> inFields(shape, put, back);
      case CLOSED -> Loss.closed(put.getClass());
    };
  }

  /** As {@link #of}, for a pair that may not belong together. */
  @Nullable Loss ofCandidates(@Nullable Object put, @Nullable Object back) {
    int known = pairedInOrder.size();
    Loss loss = of(put, back);
    while (loss != null && paired != null && pairedInOrder.size() > known) {
      paired.remove(pairedInOrder.remove(pairedInOrder.size() - 1));
    }
    return loss;
  }

  /** An empty {@code Optional} or the like says just what a null does. */
  private boolean isAbsent(Object value) {
    try {
      SerializerProvider writers = shapes.mapper.getSerializerProviderInstance();
      return writers.constructType(value.getClass()).isReferenceType()
          && writers.findValueSerializer(value.getClass()).isEmpty(writers, value);
    } catch (JsonMappingException e) {
      return false;
    }
  }

  private boolean isDecimalOf(Object put, Object back) {
    return declared.anyJson()
        && put instanceof Double number
        && Double.isFinite(number)
        && isSameSum(back, BigDecimal.valueOf(number));
  }

  private static boolean isSameSum(Object one, Object other) {
    return one instanceof BigDecimal sum && sum.compareTo((BigDecimal) other) == 0;
  }

  private static String text(Object value) {
    return value instanceof Pattern pattern ? pattern.flags() + "/" + value : value.toString();
  }

  /** JSON has one kind of number, and writes a missing node as null. */
  private static int ofLeaves(JsonNode put, JsonNode back) {
    if (put.isNumber() && back.isNumber() && !put.equals(back)) {
      return new BigDecimal(put.asText()).compareTo(back.decimalValue());
    }
    return put.equals(back) || (put.isMissingNode() && back.isNull()) ? 0 : 1;
  }

  private @Nullable Loss inFields(Shape shape, Object put, Object back) {
    Declared outer = declared;
    boolean noted = put instanceof Record; // a cycle passes through another class too
    Loss loss = null;
    List<Slot> slots = shape.slots();
    for (int i = 0; i < slots.size(); i++) {
      Slot slot = slots.get(i);
      Object one = slot.in(put);
      Object other = slot.in(back);
      boolean scalar = one instanceof String || slot.unset() != null;
      if (one == other
          || (scalar && Objects.equals(one, other))
          || (one == null && slot.supplied())) {
        continue;
      }
      if (!noted && !pair(put, back)) { // late, so that an object of scalars costs no entry
        break;
      }
      noted = true;
      declared = Objects.requireNonNullElse(slot.declared(), outer);
      loss = of(one, other);
      if (loss != null
          && (Objects.equals(slot.unset(), one) || Objects.equals(slot.unset(), other))) {
        loss = of(slot.seenIn(put), slot.seenIn(back));
      }
      if (loss == Loss.ORDER && slot.hidesOrderIn(put)) {
        loss =
            one instanceof Map<?, ?> some && other instanceof Map<?, ?> copy
                ? of(new HashMap<>(some), copy)
                : one instanceof Set<?> some ? of(new HashSet<>(some), other) : loss;
      }
      if (loss != null) {
        loss = (one != null && other != null && isAbsent(one) ? Loss.NULL : loss).in(slot.field());
        break;
      }
    }
    declared = outer;
    return loss;
  }

  /** False if they have been paired before. */
  private boolean pair(Object put, Object back) {
    if (paired == null) {
      paired = new IdentityHashMap<>();
    }
    return paired.put(put, back) != back && pairedInOrder.add(put);
  }

  /**
   * Its {@code equals} must agree, and so must the objects in it, whose own {@code equals} may
   * overlook a field, or hold only for the very same object.
   */
  private @Nullable Loss inParts(Object put, Object back) {
    List<Object> some = shapes.partsOf(put);
    List<Object> other = shapes.partsOf(back);
    Declared outer = declared;
    if (put.getClass().getName().startsWith("scala.")) { // it declares each number as an Object
      declared = Declared.EXACTLY;
    }
    boolean ordered = ORDERED.matcher(put.getClass().getName()).find();
    Loss loss = ordered ? new Twins(this).inOrder(some, other) : new Twins(this).match(some, other);
    declared = outer;
    return loss != null || put.equals(back) || !new HashSet<>(some).equals(new HashSet<>(other))
        ? loss
        : Loss.CONTENT;
  }
}
