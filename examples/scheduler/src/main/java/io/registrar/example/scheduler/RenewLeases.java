package io.registrar.example.scheduler;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import java.util.ArrayList;
import java.util.List;

/**
 * Renews all of a worker's leases, which then wait in a busy leader's queue only once. It returns
 * those that it has renewed, and the worker must stop its other jobs. A refusal would not do,
 * because one ended lease would then cost the others their renewal.
 */
record RenewLeases(List<RenewLease> renewals) implements Operation<List<Lease>> {
  @Override
  public List<Lease> perform(RegistryEdit edit) throws Refusal {
    List<Lease> renewed = new ArrayList<>();
    for (RenewLease one : renewals) {
      if (edit.get(Lease.TYPE, one.job()).filter(it -> it.token() == one.token()).isPresent()) {
        renewed.add(one.perform(edit));
      }
    }
    return renewed;
  }
}
