package io.registrar.record;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Who did what to which records, and when: written with the change itself, in the same commit.
 *
 * @param sequence its number, from 1, without gaps
 * @param at when, by the clock of the master that led
 * @param principal who asked for it
 * @param action what was done, such as {@code agent removed}
 * @param subjectKind the kind of the records that it was done to
 * @param subjects the ids of these records; one that concerns many is told in several entries
 * @param detail more about it; may be empty
 */
public record AuditEntry(
    long sequence,
    Instant at,
    String principal,
    String action,
    String subjectKind,
    List<String> subjects,
    String detail) {
  /** Audit entries, under their numbers, so that the order of the ids is that of time. */
  public static final RecordType<AuditEntry> TYPE =
      RecordType.json("audit", AuditEntry.class, entry -> idOf(entry.sequence()));

  /**
   * What a person or a policy has decided, once more, so that routine work does not push it out:
   * kept for as long as {@code RegistrarOptions.decisionsKept} says, and longer while a record that
   * it was done to is there.
   */
  public static final RecordType<AuditEntry> DECISION =
      RecordType.json("registrar-decision", AuditEntry.class, entry -> idOf(entry.sequence()));

  public AuditEntry {
    subjects = subjects == null ? List.of() : List.copyOf(subjects);
  }

  /** All that a registry remembers, the oldest first; read lazily. */
  public static Stream<AuditEntry> history(Registry registry) {
    long latest = registry.all(TYPE).findFirst().map(AuditEntry::sequence).orElse(Long.MAX_VALUE);
    return Stream.concat(
        registry.all(DECISION).takeWhile(entry -> entry.sequence() < latest), registry.all(TYPE));
  }

  /** Whether it was done to this record. */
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
