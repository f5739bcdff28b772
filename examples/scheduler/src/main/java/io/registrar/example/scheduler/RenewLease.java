package io.registrar.example.scheduler;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;

/** Renews a lease. Refused if it has expired, and then its worker must stop. */
record RenewLease(String job, long token) implements Operation<Lease> {
  @Override
  public Lease perform(RegistryEdit edit) throws Refusal {
    Lease held =
        edit.get(Lease.TYPE, job)
            .filter(lease -> lease.token() == token)
            .orElseThrow(() -> new Refusal(Refusal.Cause.CONFLICT, "the lease has ended"));
    Lease renewed = new Lease(job, held.worker(), token, edit.now());
    edit.put(Lease.TYPE, renewed);
    return renewed;
  }
}
