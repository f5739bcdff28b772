package io.registrar.example.scheduler;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import java.util.Optional;

/**
 * Records that a worker has finished a job, which then remains only in the history.
 *
 * <p>Refused if the worker does not have the job, as after a reassignment.
 */
record FinishJob(String id, String worker, String result) implements Operation<Job> {
  @Override
  public Job perform(RegistryEdit edit) throws Refusal {
    Job job =
        edit.get(Job.TYPE, id)
            .filter(known -> known.worker().equals(Optional.of(worker)))
            .orElseThrow(
                () ->
                    new Refusal(
                        Refusal.Cause.CONFLICT,
                        "the worker '" + worker + "' does not have the job '" + id + "'"));
    edit.remove(Job.TYPE, id);
    edit.remove(Lease.TYPE, id);
    edit.audit("job done", Job.TYPE, id, worker + ": " + result);
    return job;
  }
}
