package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.MINUTE;
import static io.registrar.simulation.Run.MS;
import static io.registrar.simulation.Run.SECOND;
import static io.registrar.simulation.Run.sleep;

import io.registrar.simulation.Run;
import io.registrar.simulation.scenario.Request.Verb;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Clients that get a lease, renew it as {@code leases.md} advises, then too late, and then die. */
final class Workers {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final Run run;
  private final Cluster cluster;
  private final Clients clients;
  private final Callers callers;
  private long names;

  Workers(Cluster cluster, Clients clients, Callers callers) {
    this.run = cluster.run;
    this.cluster = cluster;
    this.clients = clients;
    this.callers = callers;
  }

  void work() throws InterruptedException {
    String name = "w" + ++names;
    long end = run.now() + run.between(SECOND, 5 * MINUTE);
    int next = run.below(cluster.machines.size());
    if (!send(next, Verb.GRANT, name)) {
      return;
    }
    cluster.model.livingWorkers.add(name);
    while (run.now() < end && !clients.stopped) {
      long sent = run.now();
      if (send(next, Verb.RENEW, name)) {
        sleep(sent + SECOND - run.now());
      } else {
        next = (next + 1) % cluster.machines.size();
        sleep(50 * MS);
      }
    }
    cluster.model.livingWorkers.remove(name);
    renewLate(next, name);
  }

  /** Each renewal races with the lease's expiry. */
  private void renewLate(int machine, String name) throws InterruptedException {
    for (int left = run.below(10); left > 0; left--) {
      Long renewedAt = cluster.model.state.leases().get(name);
      if (renewedAt != null) {
        long due = renewedAt + Schema.RETENTION.toNanos();
        sleep(due - run.now() + run.between(10 * MS, 2 * SECOND) - 100 * MS);
        send(machine, Verb.RENEW, name);
      }
    }
  }

  private boolean send(int machine, Verb verb, String name) {
    CompletableFuture<Boolean> answered =
        callers
            .call(cluster.machines.get(machine).instance, callers.request(verb, name, 0), TIMEOUT)
            .copy();
    run.after(TIMEOUT.toNanos(), () -> answered.complete(false));
    return answered.join();
  }
}
