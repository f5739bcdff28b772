package io.registrar.example.scheduler;

import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.failover.AgentFailover;
import io.registrar.failover.FailoverListener;
import io.registrar.failover.FailoverOptions;
import io.registrar.operation.RegisterAgent;
import io.registrar.record.AgentInfo;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A master for batch jobs: jobs are records of its own, and all durable state is in the registry. A
 * worker either registers as one of the registry's agents, or holds a {@link Lease} on its job.
 * Each future completes once its change is durable. Thread-safe; ends with its registrar.
 */
final class Scheduler {
  private final Registrar registrar;
  private final AgentFailover failover;

  Scheduler(Registrar registrar, FailoverOptions options, FailoverListener listener) {
    this.registrar = registrar;
    this.failover = AgentFailover.start(registrar, options, listener, Clock.systemUTC());
  }

  CompletableFuture<Outcome<RegisterAgent.Result>> register(String worker, AgentInfo info) {
    return failover.register(worker, new RegisterAgent(worker, info), Principal.MASTER);
  }

  /** Submits a job under the next number. An operation this small needs no class of its own. */
  CompletableFuture<Outcome<Job>> submit(String command, int priority) {
    return perform(
        edit -> {
          long number =
              1 + edit.get(JobCount.TYPE, JobCount.ID).map(JobCount::submitted).orElse(0L);
          String id = String.format(Locale.ROOT, "job-%012d", number);
          Job job = new Job(id, command, priority, Optional.empty(), Optional.empty());
          edit.put(JobCount.TYPE, new JobCount(number));
          edit.put(Job.TYPE, job);
          return job;
        });
  }

  /** The events after the one with this id, oldest first. */
  List<JobEvent> eventsAfter(String id) {
    return registrar.registry().after(JobEvent.TYPE, id).toList();
  }

  /** The jobs that are still to be done, oldest first. */
  List<Job> jobs() {
    return registrar.registry().all(Job.TYPE).toList();
  }

  <R> CompletableFuture<Outcome<R>> perform(Operation<R> operation) {
    return registrar.apply(operation);
  }
}
