package io.registrar.operation;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.AuditEntry;
import io.registrar.record.RecordType;

/**
 * [For embedders] Adds a decision to the history whose subject is not a record, such as a change of
 * membership or access rights.
 *
 * @param action what was done, such as {@code member removed}
 * @param kind what it was done to, such as {@code member}; has the syntax of a record kind
 * @param subject which one it was
 * @param detail more about it; may be empty
 */
public record NoteDecision(String action, String kind, String subject, String detail)
    implements Operation<String> {
  @Override
  public String perform(RegistryEdit edit) throws Refusal {
    edit.decision(
        action, RecordType.json(kind, AuditEntry.class, entry -> subject), subject, detail);
    edit.keepNotes();
    return action;
  }
}
