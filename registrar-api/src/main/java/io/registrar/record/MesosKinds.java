package io.registrar.record;

import io.registrar.internal.records.failure.DecodingFailure;
import io.registrar.spi.Limits;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * [Internal] The built-in kinds that a program may give a type of its own. Nothing stored says who
 * has done so: a built-in record is known by its form. The core knows the records of a Mesos master
 * through this class alone.
 *
 * @hidden
 */
public final class MesosKinds {
  /** Not taken from the types, whose initializers ask for it. */
  private static final Set<String> KINDS =
      Set.of(
          "agent", "framework", "machine", "quota", "reservation", "resource-provider", "weight");

  // What a decision adds to an agent's record, and to its commit: audit entries and removals.
  private static final int ROOM_IN_VALUE = 256;
  private static final int ROOM_IN_BATCH = 64 * 1024;

  /** Keeps some records smaller than the storage allows. */
  public interface SizeRule {
    /**
     * If a record of this size is too large, the end of the refusal that names the storage's limit.
     */
    Optional<String> objection(RecordKey key, int size, Records before, Records after);
  }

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

  /** A new description of an agent leaves room for what later decisions add. */
  public static SizeRule sizeRule(Limits limits, Collection<? extends RecordType<?>> registered) {
    boolean agentsAreBuiltIn = !replacedBy(registered).contains(Agent.TYPE);
    long most =
        Math.min(limits.maxValueBytes() - ROOM_IN_VALUE, limits.maxBatchBytes() - ROOM_IN_BATCH);
    return (key, size, before, after) -> {
      if (size <= most || !agentsAreBuiltIn || !key.kind().equals(Agent.TYPE.kind())) {
        return Optional.empty();
      }
      Function<Records, ?> info = in -> in.get(Agent.TYPE, key.id()).map(Agent::info);
      return info.apply(after).equals(info.apply(before))
          ? Optional.empty()
          : Optional.of(", of which an agent may fill " + most);
    };
  }

  /** Whether the entry is about a machine with this host name or address, however spelt. */
  public static boolean isOfMachine(AuditEntry entry, String name) {
    return Machine.TYPE.kind().equals(entry.subjectKind())
        && entry.subjects().stream()
            .flatMap(id -> Stream.of(id.split("@", -1)))
            .map(MachineId::nameOf)
            .anyMatch(MachineId.nameOf(name)::equals);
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
