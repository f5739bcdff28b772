package io.registrar.example.scheduler;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import java.util.Optional;

/** Leases the first free job to a worker, which need not be registered. */
record LeaseJob(String worker) implements Operation<Optional<Lease>> {
  @Override
  public Optional<Lease> perform(RegistryEdit edit) throws Refusal {
    Optional<Job> free = StartJob.firstFree(edit);
    if (free.isEmpty()) {
      return Optional.empty();
    }
    Lease lease = new Lease(free.get().id(), worker, edit.fencingToken(), edit.now());
    edit.put(Lease.TYPE, lease);
    edit.put(Job.TYPE, free.get().givenTo(worker, edit.now()));
    return Optional.of(lease);
  }
}
