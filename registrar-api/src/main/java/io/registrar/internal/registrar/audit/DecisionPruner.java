package io.registrar.internal.registrar.audit;

import io.registrar.Ages;
import io.registrar.record.AuditEntry;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * Removes an expired decision once each of its subjects no longer exists, or has a later expired
 * decision of the same action. Each audited operation scans a few, resuming where the previous one
 * stopped. Immutable, like {@link AuditRing}.
 *
 * @param after the number of the last decision scanned in this pass
 * @param expired the highest number of a decision that was found expired
 * @param latest for each topic, the number of its latest expired decision so far in this pass
 */
record DecisionPruner(Duration retention, long after, long expired, PMap<Topic, Long> latest) {
  private static final int SCAN_LIMIT = 16;

  /**
   * Each term scans from the oldest decision, and a quiet one would never get past those that stay.
   * So an operation that adds a decision also scans about this many subjects that its term has not
   * scanned yet.
   */
  private static final int CATCH_UP_SUBJECTS = 512;

  record Topic(String action, String kind, String subject) {}

  static DecisionPruner of(Duration retention) {
    return new DecisionPruner(retention, 0, 0, HashTreePMap.empty());
  }

  /**
   * @param next the pruner that resumes the scan
   * @param records the remaining records
   * @param keys the removed keys
   */
  record Removed(DecisionPruner next, Records records, List<RecordKey> keys) {}

  /**
   * @param paced how many new decisions to keep up with
   */
  Removed remove(Records records, Ages ages, Instant now, int paced) {
    Instant old = ages.oldBefore(retention);
    int limit = SCAN_LIMIT + 2 * paced;
    Set<RecordKey> removed = new LinkedHashSet<>();
    DecisionPruner next = this;
    Iterator<AuditEntry> each =
        records.after(AuditEntry.DECISION, AuditEntry.idOf(after)).iterator();
    int scans = limit;
    int catchUp = paced > 0 ? CATCH_UP_SUBJECTS : 0;
    for (int scanned = 0; scanned < scans && removed.size() < limit; scanned++) {
      AuditEntry entry = each.hasNext() ? each.next() : null;
      // Numbers order decisions whatever their stamps say: one before an expired one is older.
      if (entry != null && (entry.sequence() <= expired || !entry.at().isAfter(old))) {
        next = next.scan(entry, records, removed);
        if (entry.sequence() > expired && catchUp > 0) {
          catchUp -= Math.max(1, entry.subjects().size());
          scans++;
        }
      } else if (entry != null && entry.at().isAfter(now)) {
        next = new DecisionPruner(retention, entry.sequence(), next.expired, next.latest);
      } else { // the rest are newer: restart the scan
        next = new DecisionPruner(retention, 0, next.expired, HashTreePMap.empty());
        break;
      }
    }
    List<RecordKey> keys = removed.stream().limit(limit).toList();
    Records left = records;
    for (RecordKey key : keys) {
      left = left.without(key);
    }
    return new Removed(next, left, keys);
  }

  /** Adds the expired entry, and those that it supersedes, to {@code removed} if they can go. */
  private DecisionPruner scan(AuditEntry entry, Records records, Set<RecordKey> removed) {
    List<Topic> topics = topics(entry, records).toList();
    PMap<Topic, Long> now = latest;
    for (Topic topic : topics) {
      now = now.plus(topic, entry.sequence());
    }
    DecisionPruner next =
        new DecisionPruner(retention, entry.sequence(), Math.max(expired, entry.sequence()), now);
    if (topics.isEmpty()) {
      removed.add(AuditEntry.DECISION.keyOf(entry));
    }
    topics.stream()
        .flatMap(topic -> Stream.ofNullable(latest.get(topic)))
        .distinct()
        .flatMap(earlier -> records.get(AuditEntry.DECISION, AuditEntry.idOf(earlier)).stream())
        .filter(earlier -> next.supersedes(earlier, records))
        .forEach(earlier -> removed.add(AuditEntry.DECISION.keyOf(earlier)));
    return next;
  }

  private boolean supersedes(AuditEntry entry, Records records) {
    return topics(entry, records).allMatch(it -> latest.getOrDefault(it, 0L) > entry.sequence())
        && records
            .bytes(AuditEntry.DECISION.keyOf(entry))
            .filter(ThinnableDecision::isMarked)
            .isPresent();
  }

  /** One for each subject that still exists. */
  private static Stream<Topic> topics(AuditEntry entry, Records records) {
    return entry.subjects().stream()
        .filter(id -> AuditRing.exists(records, entry.subjectKind(), id))
        .map(id -> new Topic(entry.action(), entry.subjectKind(), id));
  }
}
