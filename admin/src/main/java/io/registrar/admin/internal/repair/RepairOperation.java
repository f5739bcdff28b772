package io.registrar.admin.internal.repair;

import io.registrar.Refusal;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.edit.DraftOperation;

/**
 * Decides a repair anew on the records that its commit follows.
 *
 * @param action its name in the history
 */
record RepairOperation(RepairRequest.Plan plan, String action)
    implements DraftOperation<Replacement> {
  @Override
  public Replacement perform(Draft edit) throws Refusal {
    Replacement change = plan.on(edit.records());
    change.applyTo(edit, action);
    return change;
  }
}
