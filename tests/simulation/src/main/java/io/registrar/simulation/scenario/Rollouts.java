package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.MINUTE;
import static io.registrar.simulation.Run.MS;
import static io.registrar.simulation.Run.SECOND;
import static io.registrar.simulation.Run.sleep;

import io.registrar.simulation.Run;
import io.registrar.simulation.world.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Deploys migrations as {@code migrations.md} says. */
final class Rollouts {
  private final Run run;
  private final Cluster cluster;

  Rollouts(Cluster cluster) {
    this.run = cluster.run;
    this.cluster = cluster;
  }

  void deploy() throws Exception {
    List<Machine> order = new ArrayList<>(cluster.machines);
    Collections.rotate(order, order.get(0).mayLead ? run.below(order.size()) : 0);
    Program old = order.get(0).deployed;
    Program next =
        old.then(run.anyOf(Schema.ALL.stream().filter(it -> it != old.schema()).toList()));
    if (run.oneIn(3)) {
      List<Machine> reached = order.subList(0, 1 + run.below(order.size()));
      roll(reached, next);
      run.note("rollout aborted", reached.size());
      roll(reached, old);
      if (isLedAgain()) {
        cluster.newest = old.version();
      } else {
        run.note("inverse migration", next.version() + 1);
        roll(order, next.then(old.schema()));
      }
    } else {
      roll(order, next);
    }
  }

  /** False if the conversion had begun, so that the old program refuses the registry. */
  private boolean isLedAgain() throws InterruptedException {
    for (long since = run.now(); ; sleep(SECOND)) {
      for (Machine machine : cluster.machines) {
        String health = machine.instance.look("health", it -> it.health().toString()).orElse("");
        if (health.contains("migration")) {
          return false;
        } else if (machine.instance.leads()
            && canRead(machine.instance)
            && run.now() > since + MINUTE) {
          return true;
        }
      }
    }
  }

  private static boolean canRead(Instance instance) {
    Duration timeout = Duration.ofSeconds(1);
    return instance
        .ask("a current read", timeout, it -> it.current(timeout))
        .handle((read, failure) -> failure == null)
        .join();
  }

  private void roll(List<Machine> machines, Program program) throws Exception {
    for (Machine machine : machines) {
      cluster.alone(
          List.of(machine),
          () -> {
            machine.deployed = program;
            machine.restart(!run.oneIn(4), run.between(100 * MS, 10 * SECOND), Host.Loss.NOTHING);
          });
      sleep(run.between(SECOND, 40 * SECOND));
    }
  }
}
