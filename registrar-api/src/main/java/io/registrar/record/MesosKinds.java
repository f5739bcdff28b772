package io.registrar.record;

import io.registrar.internal.DecodingFailure;
import io.registrar.spi.StoredRecord;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * [Internal] The built-in kinds that a program may give a type of its own. Nothing stored says who
 * has done so: a built-in record is known by its form.
 *
 * @hidden
 */
public final class MesosKinds {
  /** Not taken from the types, whose initializers ask for it. */
  private static final Set<String> KINDS =
      Set.of(
          "agent", "framework", "machine", "quota", "reservation", "resource-provider", "weight");

  private MesosKinds() {}

  public static boolean has(String kind) {
    return KINDS.contains(kind);
  }

  /** The built-in types. */
  public static List<RecordType<?>> types() {
    return List.of(
        Agent.TYPE,
        Framework.TYPE,
        Machine.TYPE,
        Quota.TYPE,
        Weight.TYPE,
        Reservation.TYPE,
        ResourceProvider.TYPE);
  }

  /** The built-in types that have made way for one of these. */
  public static List<RecordType<?>> replacedBy(Collection<? extends RecordType<?>> registered) {
    return types().stream()
        .filter(builtIn -> registered.stream().anyMatch(it -> replaces(it, builtIn)))
        .toList();
  }

  private static boolean replaces(RecordType<?> own, RecordType<?> builtIn) {
    return own.kind().equals(builtIn.kind()) && !own.codec().equals(builtIn.codec());
  }

  /** Whether a built-in type reads all of this record. */
  public static boolean isBuiltIn(StoredRecord record) {
    return types().stream()
        .anyMatch(it -> it.kind().equals(record.key().kind()) && readsWhole(it, record.value()));
  }

  /**
   * Keeps a program's type, which overlooks unknown fields, from taking a built-in record for one
   * of its own.
   */
  static <V> void requireOwn(RecordType<V> type, V value, byte[] bytes) {
    for (RecordType<?> builtIn : types()) {
      if (replaces(type, builtIn)
          && !Arrays.equals(type.encode(value, null), bytes)
          && !(type.codec() instanceof JsonCodec && readsWhole(type, bytes))
          && readsWhole(builtIn, bytes)) {
        throw new DecodingFailure(
            "a record",
            "it is of the built-in type that this program's own replaces; convert it by a migration");
      }
    }
  }

  private static boolean readsWhole(RecordType<?> type, byte[] bytes) {
    try {
      return StoredFields.areKnownTo(type.codec(), bytes);
    } catch (IllegalArgumentException ofAnotherType) {
      return false;
    }
  }
}
