package io.registrar.record.internal.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.record.internal.json.FieldsByClass.Slot;
import io.registrar.record.internal.json.Inventory.Undeclared;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A part of a value that comes back as its base class.
 *
 * @param field one of the subclass whose data is lost; null if none is known
 */
record LostSubclass(Undeclared part, Class<?> base, @Nullable String field) {
  /** A field has lost a subclass if it comes back with fewer of it, and more of its base class. */
  static List<LostSubclass> between(Inventory put, Inventory back) {
    List<LostSubclass> lost = new ArrayList<>();
    for (Undeclared one : put.undeclared) {
      Class<?> type = one.object().getClass();
      if (count(back, one.field(), type) < count(put, one.field(), type)) {
        Class<?> base = type.getSuperclass();
        while (base != null && count(back, one.field(), base) <= count(put, one.field(), base)) {
          base = base.getSuperclass();
        }
        if (base != null) {
          lost.add(new LostSubclass(one, base, null));
        }
      }
    }
    return lost;
  }

  private static int count(Inventory inventory, @Nullable Field field, Class<?> type) {
    return inventory.in(field).classes.getOrDefault(type, 0);
  }

  /** The first that loses data, or explains a {@code lossy} round trip. Empty if in doubt. */
  static Optional<LostSubclass> toRefuse(
      Object value, Object back, Class<?> declared, JsonMapping mapping, int bytes, boolean lossy) {
    try {
      FieldsByClass shapes = mapping.shapes();
      if (value.getClass() == back.getClass() && shapes.get(value.getClass()).nested().isEmpty()) {
        return Optional.empty();
      }
      Inventory put = Inventory.ofClasses(value, declared, shapes, bytes);
      if (put.undeclared.isEmpty()) {
        return Optional.empty();
      }
      Set<Field> kept = new HashSet<>();
      for (LostSubclass one : between(put, Inventory.ofClasses(back, declared, shapes, bytes))) {
        for (Slot slot : shapes.get(one.part.object().getClass()).slots()) {
          if (one.holdsData(slot) && kept.add(slot.field()) && !one.keeps(slot, mapping)) {
            return Optional.of(new LostSubclass(one.part, one.base, slot.field().getName()));
          }
        }
        if (lossy && one.part.field() == null) { // as a lazy proxy, whose own fields are empty
          return Optional.of(one);
        }
      }
    } catch (Throwable e) { // an embedder's container may throw anything
      LoggerFactory.getLogger(LostSubclass.class).debug("cannot examine a {}", declared, e);
    }
    return Optional.empty();
  }

  private boolean holdsData(Slot slot) {
    if (!part.mayRefuse()
        || !slot.mayRefuse()
        || slot.field().getDeclaringClass().isAssignableFrom(base)) {
      return false;
    }
    Object value = slot.in(part.object());
    return value != null
        && !Scalars.isEmpty(value)
        && !(slot.unset() != null && value.equals(slot.unset()))
        && (slot.isWritten() || !isTool(slot.field().getType(), value));
  }

  private static boolean isTool(Class<?> declared, Object value) {
    return value.getClass() == Object.class
        || value instanceof Lock
        || value instanceof ReadWriteLock
        || value instanceof Executor
        || declared.getSimpleName().matches(".*Logger|Log|StampedLock|Semaphore|Condition|Mutex");
  }

  /** Whether the base class holds the field's JSON all the same, in a text or a map of its own. */
  private boolean keeps(Slot slot, JsonMapping mapping) {
    Differences differences = new Differences(mapping);
    JsonNode json = differences.json(part.object());
    if (json.isObject() && !slot.isWritten() && !json.has(slot.field().getName())) {
      return false;
    }
    try {
      return json.equals(differences.json(mapping.mapper().treeToValue(json, base)));
    } catch (IOException e) {
      return false; // the base class cannot even read it
    }
  }

  String where() {
    return part.field() == null ? "" : part.field().getName();
  }

  /** What is lost, and the remedy. */
  String explain() {
    String name = name(base);
    return (where().isEmpty() ? "it" : "its field '" + where() + "'")
        + " is a "
        + name(part.object().getClass())
        + ", but comes back as a "
        + name
        + (field == null ? "" : ", without '" + field + "'")
        + (TransparentTypes.isOfJdk(base)
            ? "; declare the subclass"
            : "; annotate " + name + " with @JsonTypeInfo and @JsonSubTypes")
        + ", or put a plain "
        + name;
  }

  private static String name(Class<?> type) {
    return type.isAnonymousClass() ? type.getName() : type.getSimpleName();
  }
}
