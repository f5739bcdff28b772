package io.registrar.internal.registrar.audit;

import io.registrar.Ages;
import io.registrar.AuditLimits;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.record.AuditEntry;
import io.registrar.record.Records;
import io.registrar.spi.MalformedTextException;
import io.registrar.spi.RecordKey;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The audit history as a ring of numbered records. The oldest entries are evicted when the count or
 * size limit is exceeded.
 *
 * <p>Immutable, so that a batch that fails leaves no trace.
 */
public final class AuditRing {
  private static final int MAX_DETAIL = 1024;

  /**
   * How many more entries an operation may evict than it adds. After the limits are lowered, the
   * ring shrinks gradually, so no batch exceeds the storage's limits.
   */
  private static final int MAX_REMOVED = 16;

  private final AuditLimits limits;
  private final Ages ages;
  private final DecisionPruner decisions;
  private final long oldest;
  private final long next;
  private final long bytes;

  private AuditRing(
      AuditLimits limits, Ages ages, DecisionPruner decisions, long oldest, long next, long bytes) {
    this.limits = limits;
    this.ages = ages;
    this.decisions = decisions;
    this.oldest = oldest;
    this.next = next;
    this.bytes = bytes;
  }

  /**
   * Rebuilds the ring from stored records.
   *
   * @param decisionsKept the minimum retention of decisions
   * @param ages decides which decisions have expired
   */
  public static AuditRing of(
      Records records, AuditLimits limits, Duration decisionsKept, Ages ages) {
    long oldest = 1;
    long last = 0;
    long bytes = 0;
    Iterator<AuditEntry> entries = records.all(AuditEntry.TYPE).iterator();
    while (entries.hasNext()) {
      long sequence = entries.next().sequence();
      oldest = bytes == 0 ? sequence : oldest;
      last = sequence;
      bytes += records.valueBytes(keyOf(sequence));
    }
    return new AuditRing(limits, ages, DecisionPruner.of(decisionsKept), oldest, last + 1, bytes);
  }

  public Ages ages() {
    return ages;
  }

  /**
   * Appends the edit's audit notes to its records.
   *
   * @param paced how many new decisions pruning is to keep up with
   * @throws MalformedTextException if a note or the principal has a text that cannot be stored
   */
  public Added with(Draft edit, int paced) {
    if (edit.notes().isEmpty()) {
      return new Added(this, edit.records(), Set.of());
    }
    Set<RecordKey> changed = new LinkedHashSet<>();
    Records records = edit.records();
    long first = oldest;
    long last = next;
    long size = bytes;
    long removedBelow = oldest + edit.notes().size() + MAX_REMOVED;
    for (Draft.AuditNote note : edit.notes()) {
      AuditEntry entry = entry(last, note, edit);
      records = append(records, entry);
      if (edit.decided().contains(note)) {
        records = records.with(ThinnableDecision.TYPE, entry);
        changed.add(AuditEntry.DECISION.keyOf(entry));
      }
      size += records.valueBytes(keyOf(last));
      changed.add(keyOf(last));
      last++;
      while (first < removedBelow
          && (last - first > limits.entries() || (size > limits.bytes() && last - first > 1))) {
        size -= Math.max(0, records.valueBytes(keyOf(first)));
        records = records.without(keyOf(first));
        changed.add(keyOf(first));
        first++;
      }
    }

    DecisionPruner.Removed without = decisions.remove(records, ages, edit.now(), paced);
    changed.addAll(without.keys());
    return new Added(
        new AuditRing(limits, ages, without.next(), first, last, size), without.records(), changed);
  }

  /** Its texts may be a client's, so this failure is told from that of a stored entry. */
  private static Records append(Records records, AuditEntry entry) {
    try {
      return records.with(AuditEntry.TYPE, entry);
    } catch (IllegalArgumentException e) {
      throw new MalformedTextException(
          "the entry for the history cannot be stored: " + e.getMessage());
    }
  }

  private static AuditEntry entry(long sequence, Draft.AuditNote note, Draft edit) {
    return new AuditEntry(
        sequence,
        edit.now(),
        edit.principal().name(),
        note.action(),
        note.kind(),
        note.subjects(),
        truncate(note.detail()));
  }

  /** Never splits a surrogate pair, because half of one cannot be stored. */
  private static String truncate(String detail) {
    if (detail.length() <= MAX_DETAIL) {
      return detail;
    }
    boolean pair = Character.isHighSurrogate(detail.charAt(MAX_DETAIL - 1));
    return detail.substring(0, pair ? MAX_DETAIL - 1 : MAX_DETAIL);
  }

  /** Whether the subject of an entry is a record now. */
  public static boolean exists(Records records, String kind, String subject) {
    try {
      return records.valueBytes(new RecordKey(kind, subject)) >= 0;
    } catch (IllegalArgumentException e) {
      return false; // a subject need not be a valid record key
    }
  }

  private static RecordKey keyOf(long sequence) {
    return AuditEntry.TYPE.key(AuditEntry.idOf(sequence));
  }

  /**
   * @param ring the ring afterwards
   * @param records the records with the new entries, and without the oldest
   * @param changed the keys of the added and evicted entries
   */
  public record Added(AuditRing ring, Records records, Set<RecordKey> changed) {}
}
