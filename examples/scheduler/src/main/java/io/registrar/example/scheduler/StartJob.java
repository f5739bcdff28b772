package io.registrar.example.scheduler;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Agent;
import io.registrar.record.AgentState;
import java.util.Optional;

/**
 * Assigns a worker the first free job, if any. An unreachable worker's job is thus reassigned
 * without first updating its record.
 *
 * <p>Refused if the worker is not registered.
 */
record StartJob(String worker) implements Operation<Optional<Job>> {
  @Override
  public Optional<Job> perform(RegistryEdit edit) throws Refusal {
    if (!isRegistered(edit, worker)) {
      throw new Refusal(Refusal.Cause.UNKNOWN, "no worker '" + worker + "' is registered");
    }
    Optional<Job> given = firstFree(edit).map(job -> job.givenTo(worker, edit.now()));
    if (given.isPresent()) {
      edit.put(Job.TYPE, given.get());
    }
    return given;
  }

  /** The first job of the queue that neither a lease nor a registered worker holds. */
  static Optional<Job> firstFree(RegistryEdit edit) throws Refusal {
    for (Job job : (Iterable<Job>) edit.range(Job.QUEUE, "", "")::iterator) {
      if (edit.get(Lease.TYPE, job.id()).isEmpty()
          && (job.worker().isEmpty() || !isRegistered(edit, job.worker().get()))) {
        return Optional.of(job);
      }
    }
    return Optional.empty();
  }

  private static boolean isRegistered(RegistryEdit edit, String worker) throws Refusal {
    return edit.get(Agent.TYPE, worker)
        .filter(agent -> agent.state() == AgentState.REGISTERED)
        .isPresent();
  }
}
