package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.MINUTE;
import static io.registrar.simulation.Run.MS;
import static io.registrar.simulation.Run.SECOND;
import static io.registrar.simulation.Run.sleep;

import io.registrar.simulation.Promise;
import io.registrar.simulation.Run;
import io.registrar.simulation.kernel.Hooks;
import io.registrar.simulation.scenario.Schema.Item;
import io.registrar.watch.Watch;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A client that keeps a copy of the jobs, and resumes its watch at any instance. */
final class Watcher {
  private final Run run;
  private final Cluster cluster;
  private final Model model;
  private final Clients clients;
  private final Map<String, Item> jobs = new HashMap<>();
  private String position = "";
  private long version;
  private long streams;
  private boolean first;

  Watcher(Cluster cluster, Clients clients) {
    this.run = cluster.run;
    this.cluster = cluster;
    this.model = cluster.model;
    this.clients = clients;
  }

  void watch() throws InterruptedException {
    Instance at = cluster.anyInstance();
    Schema schema = at.program.schema();
    long stream = ++streams;
    boolean mustWork = clients.calm;
    first = true;
    Consumer<Watch.Event<Item>> listener =
        event -> {
          Hooks.beginAtomic(); // or the next stream could begin in the middle
          if (stream == streams) {
            apply(event, schema);
          }
          Hooks.endAtomic();
        };
    Watch watch =
        at.look("a watch", it -> it.watchAfter(schema.jobs, position, listener)).orElse(null);
    if (watch != null) {
      follow(at, watch, mustWork);
      streams++;
      at.tell("closing a watch", any -> watch.close());
    }
  }

  private void follow(Instance at, Watch watch, boolean mustWork) throws InterruptedException {
    long end = run.now() + run.between(MS, 3 * MINUTE);
    for (long troubledAt = run.now(); run.now() < end && !clients.stopped; ) {
      sleep(Math.min(2 * SECOND, end - run.now()));
      long asked = run.now();
      long least = model.acknowledged(asked - 15 * SECOND);
      Optional<String> trouble =
          at.look("trouble", any -> watch.trouble()).orElse(Optional.of("gone"));
      run.check(
          trouble.isEmpty() || !mustWork,
          Promise.ALL_WORKS_ONCE_THE_FAULTS_HAVE_ENDED,
          at.process.name,
          trouble);
      troubledAt = trouble.isPresent() || run.now() - asked > SECOND / 10 ? run.now() : troubledAt;
      run.check(
          run.now() - troubledAt < 3 * SECOND || !model.jobsChanged(version, least),
          Promise.A_WATCH_WITHOUT_TROUBLE_KEEPS_UP,
          at.process.name,
          version,
          least);
    }
  }

  private void apply(Watch.Event<Item> event, Schema schema) {
    Watch.Update<Item> update = event.update();
    run.note(event.reset() ? "watch reset" : "watch event", update.version());
    boolean ofAnotherRegistry = !position.startsWith(event.position().split(":", -1)[0]);
    run.check(
        update.version() >= version || (ofAnotherRegistry && event.reset()),
        Promise.A_WATCH_NEVER_GOES_BACK,
        version,
        update.version(),
        position);
    run.check(
        !update.wentBack() || version < model.restoredAs,
        Promise.A_WATCH_SAYS_WHETHER_COMMITS_WERE_UNDONE,
        version,
        update.version(),
        position);
    if (event.reset()) {
      jobs.clear();
    }
    for (Watch.Change<Item> change : update.changes()) {
      run.check(
          first || change.before().equals(Optional.ofNullable(jobs.get(change.id()))),
          Promise.THE_CHANGES_OF_A_WATCH_ADD_UP,
          change);
      jobs.compute(change.id(), (id, before) -> change.after().orElse(null));
    }
    first = false;
    run.check(
        jobs.equals(
            update.registry().all(schema.jobs).collect(Collectors.toMap(Item::id, it -> it))),
        Promise.THE_CHANGES_OF_A_WATCH_ADD_UP,
        jobs,
        event);
    model.requireRecords(update.registry(), schema);
    position = event.position();
    version = update.version();
  }
}
