package io.registrar.record.internal.json;

import io.registrar.record.internal.json.Shapes.Role;
import io.registrar.record.internal.json.Shapes.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Finds what a round trip loses although {@link Differences} sees no difference. */
final class HiddenLosses extends FieldWalk {
  /**
   * A part that comes back as its base class.
   *
   * @param field one of the subclass that holds a value; null if it has none
   * @param isCovered whether an {@code equals} hides the loss
   */
  record Subclass(
      String where, Object put, Object back, @Nullable String field, boolean isCovered) {
    String describe() {
      return (where.isEmpty() ? "it" : "its field '" + where + "'")
          + " is a "
          + name(put.getClass())
          + ", but comes back as a "
          + name(back.getClass())
          + (field == null ? "" : ", without '" + field + "'");
    }

    String remedy() {
      String base = name(back.getClass());
      return TransparentTypes.isOfJdk(back.getClass())
          ? "declare the subclass, or put a plain " + base
          : "annotate " + base + " with @JsonTypeInfo and @JsonSubTypes, or put a plain " + base;
    }

    private static String name(Class<?> type) {
      return type.isAnonymousClass() ? type.getName() : type.getSimpleName();
    }
  }

  private final List<Subclass> subclasses = new ArrayList<>();
  private final List<String> fields = new ArrayList<>();

  private HiddenLosses(Differences differences) {
    super(differences);
  }

  static HiddenLosses between(Object put, @Nullable Object back, Differences differences) {
    HiddenLosses found = new HiddenLosses(differences);
    found.run(put, back);
    return found;
  }

  boolean isEmpty() {
    return subclasses.isEmpty() && fields.isEmpty();
  }

  /** A subclass whose field would be lost, and that only an {@code equals} saves from a refusal. */
  Optional<Subclass> toRefuse() {
    for (Subclass one : subclasses) {
      if (one.isCovered() && one.field() != null && losesData(one)) {
        return Optional.of(one);
      }
    }
    return Optional.empty();
  }

  /** A subclass that explains why the value is refused anyway. */
  Optional<Subclass> toBlame() {
    return subclasses.stream().filter(this::losesData).findFirst();
  }

  private boolean losesData(Subclass one) {
    return differences.despiteEquals("", one.put(), one.back()) != null;
  }

  void warn(String kind) {
    subclasses.forEach(one -> LossWarnings.subclass(kind, one));
    fields.forEach(field -> LossWarnings.field(kind, field));
  }

  @Override
  void unequal(@Nullable Object put, @Nullable Object back, OwnEquals cover) {
    boolean plain = put instanceof Boolean || put instanceof String || put instanceof Enum;
    boolean certain = plain && back != null && put != null && put.getClass() == back.getClass();
    if (certain || differences.find("", put, back) != null) {
      fields.add(where());
    }
  }

  @Override
  void subclass(Object put, Object back, OwnEquals cover) {
    String lost = null;
    for (Slot slot : slotsOf(put)) {
      if (lost == null
          && (slot.role() == Role.EXPECTED || slot.role() == Role.CONSTANT)
          && !slot.field().getDeclaringClass().isInstance(back)
          && holdsValue(slot, slot.in(put))) {
        lost = slot.field().getName();
      }
    }
    subclasses.add(new Subclass(where(), put, back, lost, cover != OwnEquals.NONE));
  }

  private static boolean holdsValue(Slot slot, @Nullable Object value) {
    return !Objects.equals(value, slot.unset())
        && !Differences.isEmpty(value)
        && !Optional.empty().equals(value);
  }

  /** Another implementation, or a map for an {@code Object}, may well hold the same. */
  @Override
  void otherClass(Object put, Object back, OwnEquals cover) {
    if (!differences.isSame(put, back)) {
      fields.add(where());
    }
  }

  @Override
  void field(Slot slot, Object put, Object back, OwnEquals cover) {
    if (slot.isExempt()) {
      return;
    }
    Object before = slot.in(put);
    Object after = slot.in(back);
    if (slot.isTransparent() && Objects.equals(before, after)) {
      return;
    }
    boolean unset = Objects.equals(after, slot.unset());
    if (unset ? !holdsValue(slot, before) : slot.role() == Role.CONSTANT) {
      return; // omitted by @JsonInclude; or set anew by the constructor, as a time of loading is
    }
    if (Objects.equals(before, slot.unset()) && slot.hasGetterThatAgrees(put, back)) {
      return; // nothing was put, and the getter supplies a default
    }
    MeantFields.Meant meant = slot.meant();
    if (meant != null && (unset || after instanceof AtomicReference)) { // as Lombok's lazy getter
      after = meant.afterGetter(back);
    }
    walk(before, after, cover);
  }
}
