package io.registrar.record;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * [For embedders] Who did what to which records, and when: written with the change itself, in the
 * same commit.
 *
 * @param sequence its number, from 1, without gaps
 * @param at when, by the leader's clock, or its second clock if that was later
 * @param principal who asked for it
 * @param action what was done, such as {@code agent removed}
 * @param subjectKind the kind of the affected records
 * @param subjects their ids; a long list is split across several entries
 * @param detail further information; may be empty
 */
public record AuditEntry(
    long sequence,
    Instant at,
    String principal,
    String action,
    String subjectKind,
    List<String> subjects,
    String detail) {
  /** Audit entries, keyed by sequence number so that id order is chronological. */
  public static final RecordType<AuditEntry> TYPE =
      RecordType.json("audit", AuditEntry.class, entry -> idOf(entry.sequence()));

  /**
   * A second copy of each operator or policy decision, which routine entries cannot evict. Retained
   * for {@code RegistrarOptions.decisionsKept}, and longer while it is the latest of its action for
   * a subject that exists.
   */
  public static final RecordType<AuditEntry> DECISION =
      RecordType.json("registrar-decision", AuditEntry.class, entry -> idOf(entry.sequence()));

  public AuditEntry {
    subjects = subjects == null ? List.of() : List.copyOf(subjects);
  }

  /** The whole audit history, oldest first; read lazily. */
  public static Stream<AuditEntry> history(Registry registry) {
    long latest = registry.all(TYPE).findFirst().map(AuditEntry::sequence).orElse(Long.MAX_VALUE);
    return Stream.concat(
        registry.all(DECISION).takeWhile(entry -> entry.sequence() < latest), registry.all(TYPE));
  }

  /** Whether the given record is a subject of this entry. */
  public boolean concerns(RecordType<?> type, String id) {
    return type.kind().equals(subjectKind) && subjects.contains(id);
  }

  /** The id under which the entry of this number is kept. */
  public static String idOf(long sequence) {
    // Called several times for each audited operation, and String.format is slow.
    String digits = Long.toString(sequence);
    return sequence < 0
        ? String.format(Locale.ROOT, "%019d", sequence)
        : "0".repeat(19 - digits.length()) + digits;
  }
}
