package io.registrar;

import io.registrar.record.RecordIndex;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.record.SetAside;
import io.registrar.spi.RecordKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * [For embedders] One operation's mutable view of the registry. It includes the changes of earlier
 * operations in the batch and its own changes so far. Not thread-safe, and valid only while the
 * operation runs.
 */
public final class RegistryEdit {
  private static final int MAX_SUBJECTS_LENGTH = 16 * 1024; // characters in one entry

  private final Principal principal;
  private final Ages ages;
  private final Instant now;
  private final Set<RecordKey> changed = new LinkedHashSet<>();
  private final List<AuditNote> notes = new ArrayList<>();
  private final List<AuditNote> decided = new ArrayList<>();
  private Records records;
  private boolean forceAudit;
  private volatile boolean ended;
  private int level;
  private @Nullable MoveCommit moveCommit;

  RegistryEdit(Records records, Principal principal, Instant local, Ages ages) {
    this.records = records;
    this.principal = principal;
    this.ages = ages;
    this.now = ages.corrected(local);
  }

  /** Who asked for the operation. */
  public Principal principal() {
    return principal;
  }

  /**
   * The time of the decision, by this master's {@linkplain Ages#corrected corrected} clock; the
   * same for the whole operation. Stamp records that expire with it.
   */
  public Instant now() {
    return now;
  }

  /**
   * {@linkplain Ages#corrected Corrects} a time that the caller took, but not past {@link #now}.
   */
  public Instant corrected(Instant local) {
    if (local.isAfter(now)) {
      return local;
    }
    Instant corrected = ages.corrected(local);
    return corrected.isAfter(now) ? now : corrected;
  }

  /** The record of this type and id. */
  public <V> Optional<V> get(RecordType<V> type, String id) throws Refusal {
    try {
      return records.get(type, id);
    } catch (IllegalArgumentException e) {
      throw new Refusal(Refusal.Cause.INVALID, String.valueOf(e.getMessage()));
    }
  }

  /** All records of a type, in the order of their ids' bytes; read lazily. */
  public <V> Stream<V> all(RecordType<V> type) {
    return records.all(type);
  }

  /** The records of a type whose ids come after this text, in the order of their ids' bytes. */
  public <V> Stream<V> after(RecordType<V> type, String id) {
    return records.after(type, id);
  }

  /** The records of a type whose ids begin with this text, in the order of their ids' bytes. */
  public <V> Stream<V> withPrefix(RecordType<V> type, String prefix) {
    return records.withPrefix(type, prefix);
  }

  /** The records that have this key in an index, as edited so far. */
  public <V> List<V> lookUp(RecordIndex<V> index, String key) {
    return records.lookUp(index, key);
  }

  /** How many records of a type there are. */
  public int count(RecordType<?> type) {
    return records.count(type.kind());
  }

  /**
   * Inserts or replaces a record. Does nothing if the existing record is equal.
   *
   * @throws Refusal if the value cannot be stored as it is
   */
  public <V> void put(RecordType<V> type, V value) throws Refusal {
    requireRunning();
    try {
      Records with = records.with(type, value);
      if (with != records) {
        records = with;
        changed.add(type.keyOf(value));
      }
    } catch (IllegalArgumentException e) {
      throw new Refusal(
          Refusal.Cause.INVALID, "the " + type + " cannot be stored: " + e.getMessage());
    }
  }

  /** Removes a record; nothing changes if there is none. */
  public void remove(RecordType<?> type, String id) throws Refusal {
    requireRunning();
    try {
      RecordKey key = type.key(id);
      Records without = records.without(key);
      if (without != records) {
        records = without;
        changed.add(key);
      }
    } catch (IllegalArgumentException e) {
      throw new Refusal(Refusal.Cause.INVALID, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Restores a record that was set aside as unreadable.
   *
   * @param type the record's type
   * @param id its id among those of the kind {@link SetAside#KIND}
   * @throws Refusal if there is no such record, its original key is in use, or it is still
   *     unreadable
   */
  public <V> void takeBack(RecordType<V> type, String id) throws Refusal {
    requireRunning();
    try {
      RecordKey aside = new RecordKey(SetAside.KIND, id);
      byte[] value =
          records
              .bytes(aside)
              .filter(kept -> id.startsWith(type.kind() + "/"))
              .orElseThrow(
                  () ->
                      new IllegalArgumentException("no record of this type and id was set aside"));
      RecordKey place = type.keyOf(type.codec().decode(value));
      if (records.bytes(place).isPresent()) {
        throw new IllegalArgumentException("there is a record " + place + " already");
      }
      records = records.withMoved(aside, place);
      changed.add(aside);
      changed.add(place);
    } catch (IllegalArgumentException e) {
      throw new Refusal(
          Refusal.Cause.INVALID, "the " + type + " cannot be taken back: " + e.getMessage());
    }
  }

  /**
   * Adds an audit entry about one record, with the principal and time filled in. It is written in
   * the same commit, and only if the operation changes something.
   *
   * @param action what was done, such as {@code agent removed}
   * @param type the type of the record
   * @param id the id of the record
   * @param detail further information, truncated to 1,024 characters; may be empty
   */
  public void audit(String action, RecordType<?> type, String id, String detail) {
    auditAll(action, type, List.of(id), detail);
  }

  /**
   * Audits one action on many records, in a few entries that together list all of them.
   *
   * @param action what was done, such as {@code agents pruned}
   * @param type the type of the records
   * @param ids the ids of the records
   * @param detail further information, truncated to 1,024 characters; may be empty
   */
  public void auditAll(String action, RecordType<?> type, Collection<String> ids, String detail) {
    requireRunning();
    List<String> subjects = new ArrayList<>();
    int length = 0;
    for (String id : ids) {
      if (length > 0 && length + id.length() > MAX_SUBJECTS_LENGTH) {
        notes.add(new AuditNote(action, type.kind(), List.copyOf(subjects), detail));
        subjects.clear();
        length = 0;
      }
      subjects.add(id);
      length += id.length();
    }
    if (!subjects.isEmpty()) {
      notes.add(new AuditNote(action, type.kind(), List.copyOf(subjects), detail));
    }
  }

  /** Writes the audit entries even if no record changes. */
  public void keepNotes() {
    forceAudit = !notes.isEmpty();
  }

  /**
   * As {@link #audit}, for an operator or policy decision, which is retained much longer than
   * routine entries.
   */
  public void decision(String action, RecordType<?> type, String id, String detail) {
    decisions(action, type, List.of(id), detail);
  }

  /** As {@link #auditAll}, for an operator or policy decision. */
  public void decisions(String action, RecordType<?> type, Collection<String> ids, String detail) {
    int before = notes.size();
    auditAll(action, type, ids, detail);
    decided.addAll(notes.subList(before, notes.size()));
  }

  void end() {
    ended = true;
  }

  private void requireRunning() {
    if (ended) {
      throw new IllegalStateException("this edit's operation has returned; apply a new operation");
    }
  }

  /** The audit notes that are decisions. */
  List<AuditNote> decided() {
    return decided;
  }

  /** Raises the registry's feature level in this operation's commit. */
  void raiseLevel(int wanted) {
    level = wanted;
  }

  /** Makes this operation's commit the final one in the current storage. */
  void commitMove(MoveCommit where) {
    moveCommit = where;
    changed.add(RegistryHeader.NO_RECORD); // a batch must not be empty
  }

  /** The move that this operation commits, if any. */
  @Nullable MoveCommit moveCommit() {
    return moveCommit;
  }

  /** The level to raise the registry to; 0 if it is to stay where it is. */
  int level() {
    return level;
  }

  boolean isChanged() {
    return !changed.isEmpty() || forceAudit || level > 0;
  }

  Set<RecordKey> changed() {
    return changed;
  }

  Records records() {
    return records;
  }

  List<AuditNote> notes() {
    return notes;
  }

  /** An audit entry that has no sequence number yet. */
  record AuditNote(String action, String kind, List<String> subjects, String detail) {}
}
