package io.registrar.example.scheduled;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;

import io.registrar.fixture.process.Cluster;
import io.registrar.fixture.process.Command;
import io.registrar.fixture.process.Ports;
import io.registrar.fixture.process.Program;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/** Three processes of {@link EverySecond} on the replicated log, and all that they have printed. */
final class SecondsCluster extends Cluster<Program> {
  static final List<Integer> INSTANCES = List.of(1, 2, 3);

  record Event(int instance, long at) {}

  private final Path home;
  private final String members = new Ports().members(INSTANCES.size());

  SecondsCluster(Path home) {
    super(ofMinutes(3), ofMillis(8));
    this.home = home;
  }

  void launch(int instance) {
    List<String> arguments =
        List.of(
            "--registrar.storage=replicated_log",
            "--registrar.forward.enabled=false",
            "--registrar.work-dir=" + home.resolve("log-" + instance),
            "--registrar.options.log-replica-id=" + instance,
            "--registrar.options.log-members=" + members);
    Command command = Command.java(EverySecond.class, List.of("-Xmx256m"), arguments);
    start(instance, () -> new Program("seconds" + instance, command));
  }

  List<Event> all(String what) {
    List<Event> events = new ArrayList<>();
    for (int instance : INSTANCES) {
      history(instance).stream()
          .flatMap(program -> program.after("! " + what + " ").stream())
          .forEach(at -> events.add(new Event(instance, Long.parseLong(at))));
    }
    events.sort(Comparator.comparingLong(Event::at));
    return events;
  }

  /** Waits for that many such events from that time on, and returns the last of them. */
  Event awaitEvents(int count, String what, long from) {
    Supplier<List<Event>> since = () -> all(what).stream().filter(it -> it.at() >= from).toList();
    await(count + " times '" + what + "'", () -> since.get().size() >= count);
    return since.get().get(count - 1);
  }
}
