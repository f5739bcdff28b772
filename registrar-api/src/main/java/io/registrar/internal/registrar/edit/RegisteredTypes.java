package io.registrar.internal.registrar.edit;

import io.registrar.record.FormerValues;
import io.registrar.record.MesosKinds;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The types with which a master was started. Every takeover reads their kinds through them, and
 * only their records expire, so no operation may store what they would not read or remove.
 */
public final class RegisteredTypes {
  private final Map<String, RecordType<?>> byKind = new HashMap<>();
  private final List<RecordType<?>> replaced;
  private final FormerValues former;

  /** Becomes the refusal of the operation that meets it. */
  public static final class ReplacedTypeException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    ReplacedTypeException(RecordType<?> type) {
      super(
          "this needs the built-in type of the kind '"
              + type
              + "', which the program has replaced with its own");
    }
  }

  public RegisteredTypes(Collection<? extends RecordType<?>> types) {
    this(types, List.of());
  }

  public RegisteredTypes(Collection<? extends RecordType<?>> types, List<Migration> migrations) {
    former = new FormerValues(migrations, List.copyOf(types));
    types.forEach(type -> byKind.put(type.kind(), type));
    replaced = MesosKinds.replacedBy(types);
  }

  FormerValues former() {
    return former;
  }

  /**
   * @throws ReplacedTypeException if this built-in type would misread its kind's records
   */
  public void requireNotReplaced(RecordType<?> type) {
    if (replaced.contains(type)) {
      throw new ReplacedTypeException(type);
    }
  }

  /**
   * @throws IllegalArgumentException if the type expires or falls due, but its records would not
   */
  void requireExpiry(RecordType<?> type) {
    RecordType<?> registered = byKind.get(type.kind());
    if (isTimer(type) && (registered == null || !isTimer(registered))) {
      throw new IllegalArgumentException(
          "it would never fall due, because no type with dueAt is registered for its kind; add this"
              + " type to the builder's types(...)");
    }
    if (type.expiry().isPresent() && (registered == null || registered.expiry().isEmpty())) {
      throw new IllegalArgumentException(
          "it would never expire, because no expiring type is registered for its kind; add this"
              + " type to the builder's types(...)");
    }
  }

  private static boolean isTimer(RecordType<?> type) {
    return type.expiry().filter(it -> it.retention().isZero()).isPresent();
  }

  /**
   * @throws IllegalArgumentException if the type is private, but its records would be shown
   */
  void requirePrivacy(RecordType<?> type) {
    if (type.isPrivate()
        && !Optional.ofNullable(byKind.get(type.kind())).map(RecordType::isPrivate).orElse(false)) {
      throw new IllegalArgumentException(
          "an admin port would show it, because no private type is registered for its kind; add"
              + " this type to the builder's types(...)");
    }
  }

  /**
   * These records, in which the registered type serves a record that another type has written.
   *
   * @throws IllegalArgumentException if it cannot read that record under its id
   */
  @SuppressWarnings("ReferenceEquality")
  Records requireReadable(Records records, RecordType<?> type, RecordKey key) {
    RecordType<?> registered = byKind.get(type.kind());
    if (registered == null || registered == type) {
      return records;
    }
    Records asStored = records.withMoved(key, key);
    try {
      asStored.get(registered, key.id());
      return asStored;
    } catch (IllegalArgumentException e) { // its message quotes the record
      throw new IllegalArgumentException(
          "another type is registered for its kind, and could not read it under the same id, so no"
              + " master could lead; use the registered type, or choose another kind",
          e);
    }
  }
}
