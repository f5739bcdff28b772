package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.sleep;

import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.StorageSource;
import io.registrar.simulation.Run;
import io.registrar.simulation.world.Host;
import java.io.IOException;

/** A host, with the program that is deployed on it, and the latest instance of that. */
final class Machine {
  final Host host;
  final boolean mayLead;
  Program deployed = Program.FIRST;
  Instance instance;

  /** Whether its next start may find its log damaged or gone. */
  boolean damaged;

  /** When its disk was last unsound. */
  long diskFailedUntil = -1;

  private final Cluster cluster;

  Machine(Cluster cluster, String name, boolean mayLead) throws IOException {
    this.cluster = cluster;
    this.host = cluster.world.addHost(name);
    this.mayLead = mayLead;
    start(Host.Loss.REBOOT);
  }

  void start(Host.Loss since) throws IOException {
    Run run = cluster.run;
    Instance next = new Instance(run, host, host.startProcess(since), deployed);
    StorageSource flags = cluster.model.backend.flagsFor(host);
    instance = next;
    cluster.newest = Math.max(cluster.newest, deployed.version());
    run.note("start", next.process.name + " of version " + deployed.version() + " after " + since);
    run.start(
        next.process,
        "main",
        () -> {
          ElectorBuilder builder = LeaderElector.on("simulated", host.disk.directory(), flags);
          next.main(cluster.configure(mayLead ? builder : builder.neverLead(), next));
        });
  }

  void stop(boolean gracefully) {
    if (gracefully) {
      instance.close();
    }
    cluster.run.note("exit", instance.process.name);
    instance.exit();
  }

  void restart(boolean gracefully, long downFor, Host.Loss loss) throws Exception {
    Run.Task steps =
        () -> {
          stop(gracefully);
          sleep(downFor);
          start(loss);
        };
    if (cluster.isOnLog()) { // another member may be down already
      cluster.excuses.hinder(steps);
    } else {
      steps.run();
    }
  }

  /** A gauge of its storage; -1 while that is not open. */
  long gauge(String name) {
    return instance.look("gauges", it -> it.storageGauges().getOrDefault(name, -1L)).orElse(-1L);
  }
}
