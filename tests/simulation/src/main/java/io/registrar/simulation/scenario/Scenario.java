package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.MINUTE;
import static io.registrar.simulation.Run.MS;
import static io.registrar.simulation.Run.SECOND;
import static io.registrar.simulation.Run.sleep;

import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderHealth;
import io.registrar.simulation.Promise;
import io.registrar.simulation.Run;
import io.registrar.simulation.world.Host;
import io.registrar.simulation.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Three instances and their clients live through faults, then through calm, and then close. */
public final class Scenario {
  private final Run run;
  private final Cluster cluster;
  private final Clients clients;

  public Scenario(Run run) throws IOException {
    run.scheduler.switching(run.any(10, 100, 1000), run.any(0L, MS, 20 * MS));
    this.run = run;
    this.cluster = new Cluster(run);
    this.clients = new Clients(run);
  }

  /** Fills the product's caches, so that a JVM's first seed takes the same steps as a later one. */
  public static void warmUp(Run run) throws Exception {
    Host host = World.begin(run).addHost("A");
    run.start(
            host.startProcess(Host.Loss.REBOOT),
            "main",
            () -> {
              try (LeaderElector elector =
                  Program.FIRST
                      .install(LeaderElector.on("in_memory", host.disk.directory(), Map.of()))
                      .start()) {
                elector.awaitLead(Duration.ofMinutes(1));
              }
            })
        .join();
  }

  public void play() throws Exception {
    Callers callers = new Callers(cluster, clients);
    Readers readers = new Readers(cluster, clients);
    Workers workers = new Workers(cluster, clients, callers);
    clients.start("caller", run.any(1, 3, 6), () -> callers::write);
    clients.start("reader", run.any(0, 1, 2, 3), () -> readers::read);
    clients.start("worker", run.any(0, 1, 2, 3), () -> workers::work);
    clients.start("watcher", run.any(0, 1, 2, 3), () -> new Watcher(cluster, clients)::watch);
    run.start(run.outside, "lookout", new Lookout(cluster)::watch);
    if (run.options.minutes() > 180) {
      run.start(run.outside, "growth", new Growth(cluster)::watch);
    }
    suffer(new Faults(cluster, callers));
    calm();
    close();
  }

  /** Each seed has only some kinds of faults, so that rare combinations of those come often. */
  private void suffer(Faults faults) throws InterruptedException {
    int share = run.any(2, 4, 8);
    List<Fault> drawn = Stream.of(Fault.values()).filter(it -> run.oneIn(share)).toList();
    List<Fault> kinds =
        run.options.names("faults").map(Fault::named).orElse(drawn).stream()
            .filter(it -> it.fits(cluster.isOnLog()))
            .toList();
    run.note("faults", kinds);
    List<Thread> threads = new ArrayList<>();
    long gap = run.any(20 * SECOND, MINUTE);
    for (; run.now() < run.options.minutes() * MINUTE; sleep(run.between(gap / 100, gap))) {
      if (!kinds.isEmpty()) {
        Fault fault = run.anyOf(kinds);
        threads.add(run.start(run.outside, "fault", () -> faults.inject(fault)));
      }
    }
    long limit = run.now() + 20 * MINUTE;
    for (Thread thread : threads) {
      TimeUnit.NANOSECONDS.timedJoin(thread, limit - run.now());
      if (thread.isAlive()) {
        run.check(false, Promise.AN_OPERATORS_WORK_ENDS, Run.where(thread.getStackTrace()));
      }
    }
    run.note("the faults have ended", "");
  }

  private void calm() throws InterruptedException {
    sleep(70 * SECOND);
    clients.calm = true;
    for (int i = 0; i < 20; i++, sleep(SECOND)) {
      run.check(
          cluster.leaders().size() == 1,
          Promise.ALL_WORKS_ONCE_THE_FAULTS_HAVE_ENDED,
          "leaders",
          cluster.leaders().size());
    }
    clients.stop();
    if (run.oneIn(40) && !cluster.excuses.clocksWereWrong && !cluster.isOnLog()) {
      sleep(62 * MINUTE);
      Duration timeout = Duration.ofSeconds(1);
      List<String> kinds =
          cluster
              .anyInstance()
              .ask("a current read", timeout, it -> it.current(timeout).kinds())
              .join();
      run.check(
          kinds.stream().noneMatch(it -> it.matches("effect|lease|timer.*|.*receipt")),
          Promise.NOTHING_GROWS_WITHOUT_BOUND,
          kinds);
    }
    sleep(5 * SECOND);
    cluster.machines.forEach(this::requireInOrder);
  }

  private void requireInOrder(Machine machine) {
    String name = machine.host.name;
    LeaderHealth health = machine.instance.look("health", LeaderElector::health).orElseThrow();
    List<String> warnings =
        machine.instance.look("warnings", LeaderElector::warnings).orElseThrow();
    run.check(health.isInOrder(), Promise.ALL_WORKS_ONCE_THE_FAULTS_HAVE_ENDED, name, health);
    run.check(
        warnings.isEmpty() || cluster.excuses.clocksWereWrong,
        Promise.WARNINGS_END_WITH_THEIR_CAUSE,
        name,
        warnings);
    boolean hasSetAside =
        machine.host.disk.files().stream().anyMatch(it -> it.toString().contains("set-aside"));
    run.check(!hasSetAside || machine.damaged, Promise.A_POWER_CUT_DAMAGES_NO_LOG, name);
  }

  private void close() throws InterruptedException {
    cluster.machines.forEach(it -> it.instance.close());
    sleep(30 * SECOND);
    for (Machine machine : cluster.machines) {
      for (Thread left : machine.instance.process.threads()) {
        run.check(
            false,
            Promise.CLOSE_LEAVES_NO_THREAD_OR_SOCKET,
            left.getName(),
            Run.where(left.getStackTrace()));
      }
      run.check(
          machine.instance.exit() == 0,
          Promise.CLOSE_LEAVES_NO_THREAD_OR_SOCKET,
          machine.host.name);
    }
  }
}
