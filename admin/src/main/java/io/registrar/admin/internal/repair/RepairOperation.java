package io.registrar.admin.internal.repair;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.internal.edit.Draft;
import io.registrar.internal.edit.DraftOperation;

/**
 * Decides a repair anew on the records that its commit follows.
 *
 * @param action its name in the history
 */
record RepairOperation(RepairRequest.Plan plan, String action)
    implements Operation<Replacement>, DraftOperation<Replacement> {
  @Override
  public Replacement perform(Draft edit) throws Refusal {
    Replacement change = plan.on(edit.records());
    change.applyTo(edit, action);
    return change;
  }

  @Override
  public Replacement perform(RegistryEdit edit) {
    throw new IllegalStateException("a repair needs the stored bytes, which only a draft has");
  }
}
