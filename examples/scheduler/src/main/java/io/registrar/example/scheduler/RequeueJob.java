package io.registrar.example.scheduler;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import java.util.Optional;

/** Queues the job of an expired lease again. It runs in the commit that removes the lease. */
record RequeueJob(Lease expired) implements Operation<Job> {
  @Override
  public Job perform(RegistryEdit edit) throws Refusal {
    Job job = edit.get(Job.TYPE, expired.job()).orElseThrow().withoutWorker(Optional.empty());
    edit.put(Job.TYPE, job);
    JobEvent.add(edit, job.id() + " is queued again");
    return job;
  }
}
