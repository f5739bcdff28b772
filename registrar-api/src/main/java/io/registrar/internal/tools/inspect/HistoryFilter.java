package io.registrar.internal.tools.inspect;

import io.registrar.record.AuditEntry;
import io.registrar.record.MesosKinds;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Selects the entries of the history that meet all given conditions.
 *
 * @param id a subject's; for a machine, its host name or its address is enough
 * @param since the earliest time
 * @param until the first time that is too late
 */
public record HistoryFilter(
    Optional<String> kind,
    Optional<String> id,
    Optional<String> caller,
    Optional<Instant> since,
    Optional<Instant> until)
    implements Predicate<AuditEntry> {

  /**
   * @throws IllegalArgumentException unless it has an offset, which nobody can guess
   */
  public static Instant time(String text) {
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException(
          "a time needs a date and an offset, as in 2027-01-05T09:00Z or 2027-01-05T09:00-08:00; got '"
              + text
              + "'",
          e);
    }
  }

  @Override
  public boolean test(AuditEntry entry) {
    return kind.map(it -> it.equals(entry.subjectKind())).orElse(true)
        && id.map(it -> entry.subjects().contains(it) || MesosKinds.isOfMachine(entry, it))
            .orElse(true)
        && caller.map(it -> it.equals(entry.principal())).orElse(true)
        && since.map(it -> !entry.at().isBefore(it)).orElse(true)
        && until.map(it -> entry.at().isBefore(it)).orElse(true);
  }
}
