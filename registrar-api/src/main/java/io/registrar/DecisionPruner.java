package io.registrar;

import io.registrar.record.AuditEntry;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Removes decisions that are old enough, and whose subjects are gone: a few with each operation
 * that adds to the history, from where the one before has stopped. Immutable, as the history is.
 */
final class DecisionPruner {
  private static final int LOOKED_AT = 16;

  private final Duration kept;
  private final String after;

  private DecisionPruner(Duration kept, String after) {
    this.kept = kept;
    this.after = after;
  }

  static DecisionPruner of(Duration kept) {
    return new DecisionPruner(kept, AuditEntry.idOf(0));
  }

  /**
   * @param next goes on from here
   * @param records without what was removed
   * @param keys of what was removed
   */
  record Removed(DecisionPruner next, Records records, List<RecordKey> keys) {}

  Removed remove(Records records, Ages ages) {
    Instant old = ages.oldBefore(kept);
    Records left = records;
    List<RecordKey> removed = new ArrayList<>();
    String last = after;
    Iterator<AuditEntry> each = records.after(AuditEntry.DECISION, after).iterator();
    for (int looked = 0; looked < LOOKED_AT; looked++) {
      AuditEntry entry = each.hasNext() ? each.next() : null;
      if (entry == null || entry.at().isAfter(old)) {
        last = AuditEntry.idOf(0); // all that come are younger: begin anew
        break;
      }
      last = AuditEntry.idOf(entry.sequence());
      if (entry.subjects().stream().noneMatch(id -> isThere(records, entry.subjectKind(), id))) {
        RecordKey key = AuditEntry.DECISION.keyOf(entry);
        left = left.without(key);
        removed.add(key);
      }
    }
    return new Removed(new DecisionPruner(kept, last), left, removed);
  }

  private static boolean isThere(Records records, String kind, String id) {
    try {
      return records.valueBytes(new RecordKey(kind, id)) >= 0;
    } catch (IllegalArgumentException e) {
      return false; // a subject need not be a record, and then its name is any text
    }
  }
}
