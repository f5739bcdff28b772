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
 * Removes expired decisions whose subjects no longer exist. Each audited operation scans a few,
 * resuming where the previous one stopped. Immutable, like {@link AuditRing}.
 */
final class DecisionPruner {
  private static final int SCAN_LIMIT = 16;

  private final Duration retention;
  private final String after;

  private DecisionPruner(Duration retention, String after) {
    this.retention = retention;
    this.after = after;
  }

  static DecisionPruner of(Duration retention) {
    return new DecisionPruner(retention, AuditEntry.idOf(0));
  }

  /**
   * @param next the pruner that resumes the scan
   * @param records the remaining records
   * @param keys the removed keys
   */
  record Removed(DecisionPruner next, Records records, List<RecordKey> keys) {}

  Removed remove(Records records, Ages ages) {
    Instant old = ages.oldBefore(retention);
    Records left = records;
    List<RecordKey> removed = new ArrayList<>();
    String last = after;
    Iterator<AuditEntry> each = records.after(AuditEntry.DECISION, after).iterator();
    for (int scanned = 0; scanned < SCAN_LIMIT; scanned++) {
      AuditEntry entry = each.hasNext() ? each.next() : null;
      if (entry == null || entry.at().isAfter(old)) {
        last = AuditEntry.idOf(0); // the rest are newer: restart the scan
        break;
      }
      last = AuditEntry.idOf(entry.sequence());
      if (entry.subjects().stream().noneMatch(id -> exists(records, entry.subjectKind(), id))) {
        RecordKey key = AuditEntry.DECISION.keyOf(entry);
        left = left.without(key);
        removed.add(key);
      }
    }
    return new Removed(new DecisionPruner(retention, last), left, removed);
  }

  private static boolean exists(Records records, String kind, String id) {
    try {
      return records.valueBytes(new RecordKey(kind, id)) >= 0;
    } catch (IllegalArgumentException e) {
      return false; // a subject need not be a valid record key
    }
  }
}
