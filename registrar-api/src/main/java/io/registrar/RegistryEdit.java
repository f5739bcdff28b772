package io.registrar;

import io.registrar.record.RecordType;
import io.registrar.record.RegistryView;
import io.registrar.record.SetAside;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/**
 * [For embedders] One operation's mutable view of the registry. It includes the changes of earlier
 * operations in the batch and its own changes so far. It is valid only while the operation runs;
 * afterwards every change throws {@link IllegalStateException}. Several threads may share it. Each
 * call is then atomic, but a {@code get} and a later {@code put} are not.
 */
public interface RegistryEdit extends RegistryView<Refusal> {
  /** Who asked for the operation. */
  Principal principal();

  /**
   * The time of the decision, by this master's {@linkplain Ages#corrected corrected} clock; the
   * same for the whole operation. Stamp records that expire with it.
   */
  Instant now();

  /**
   * {@linkplain Ages#corrected Corrects} a time that the caller took, but not past {@link #now}.
   */
  Instant corrected(Instant local);

  /**
   * A new positive number for a grant, such as a lease. It is greater than every token that this
   * registry has acknowledged before: also within one commit, and after a failover, a move, a
   * restore or an accepted loss. A resource outside the registry can therefore refuse a former
   * owner, by remembering the highest token that it has seen.
   *
   * <p>Give it out only through the operation's result or a record, because the token of a run that
   * is not committed is used again. The operation commits even if it changes no record. Two
   * registries that were restored from one backup give the same tokens.
   *
   * @throws Refusal with {@link Refusal.Cause#LIMIT} after 32,768 tokens in one operation
   * @since 1.2.0
   */
  long fencingToken() throws Refusal;

  /**
   * Inserts or replaces a record. Does nothing if the existing record has the same bytes.
   *
   * @throws Refusal as {@code INVALID} if readers would not get all of the value, if the type that
   *     is registered for its kind could not read it, or if it should expire or be private but
   *     would not
   */
  <V> void put(RecordType<V> type, V value) throws Refusal;

  /** Removes a record; nothing changes if there is none. */
  void remove(RecordType<?> type, String id) throws Refusal;

  /**
   * Restores a record that was set aside as unreadable. If that was before a migration, the value
   * is converted on its way back, and takes the place that its new id gives it.
   *
   * <p>If it is past its retention, or will be within a day, a copy stays set aside, unless this
   * operation goes on to remove the record or to put it with a stamp that lasts longer. The copy's
   * id ends in {@code ~DIGEST} instead of {@code #DIGEST}. It is for an operator: given such an id,
   * this method does nothing, because the value has been taken back already.
   *
   * @param type the record's type, as the registrar was given it
   * @param id its id among those of the kind {@link SetAside#KIND}
   * @throws Refusal if there is no such record, its key is in use, it is still unreadable, or the
   *     migrations do not make one record of this type of it
   */
  <V> void takeBack(RecordType<V> type, String id) throws Refusal;

  /**
   * Adds an audit entry about one record, with the principal and time filled in. It is written in
   * the same commit, and only if the operation changes something. If one of its texts, or the
   * principal's name, has U+0000 or half of a surrogate pair, the operation is refused as {@link
   * Refusal.Cause#INVALID}.
   *
   * @param action what was done, such as {@code agent removed}
   * @param type the type of the record
   * @param id the id of the record
   * @param detail further information, truncated to 1,024 characters; may be empty
   */
  default void audit(String action, RecordType<?> type, String id, String detail) {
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
  void auditAll(String action, RecordType<?> type, Collection<String> ids, String detail);

  /** Writes the audit entries even if no record changes. */
  void keepNotes();

  /**
   * As {@link #audit}, for an operator or policy decision, which is retained much longer than
   * routine entries.
   */
  default void decision(String action, RecordType<?> type, String id, String detail) {
    decisions(action, type, List.of(id), detail);
  }

  /** As {@link #auditAll}, for an operator or policy decision. */
  void decisions(String action, RecordType<?> type, Collection<String> ids, String detail);
}
