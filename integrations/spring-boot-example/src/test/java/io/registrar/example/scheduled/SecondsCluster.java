package io.registrar.example.scheduled;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.awaitility.Awaitility.await;

import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.internal.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Three processes of {@link EverySecond} on the replicated log, and all that they have printed. */
final class SecondsCluster implements AutoCloseable {
  static final List<Integer> INSTANCES = List.of(1, 2, 3);

  record Event(int instance, String what, long at) {}

  private final Map<Integer, ChildJvm> processes = new HashMap<>();
  private final List<Event> events = new ArrayList<>();
  private final Path home;
  private final String members =
      String.join(
          ",", INSTANCES.stream().map(id -> id + "@127.0.0.1:" + FreePorts.next()).toList());

  SecondsCluster(Path home) {
    this.home = home;
  }

  void launch(int instance) throws IOException {
    read();
    ChildJvm earlier =
        processes.put(
            instance,
            ChildJvm.start(
                EverySecond.class,
                ofMinutes(15),
                List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"),
                List.of(
                    "--registrar.storage=replicated_log",
                    "--registrar.forward.enabled=false",
                    "--registrar.work-dir=" + home.resolve("log-" + instance),
                    "--registrar.options.log-replica-id=" + instance,
                    "--registrar.options.log-members=" + members)));
    if (earlier != null) {
      earlier.close();
    }
  }

  ChildJvm process(int instance) {
    return Objects.requireNonNull(processes.get(instance));
  }

  List<Event> all(String what) {
    read();
    return events.stream()
        .filter(it -> it.what().equals(what))
        .sorted(Comparator.comparingLong(Event::at))
        .toList();
  }

  /** Waits for that many such events from that time on, and returns the last of them. */
  Event awaitEvents(int count, String what, long from) {
    return await()
        .pollInSameThread()
        .pollInterval(ofMillis(10))
        .atMost(ofMinutes(3))
        .until(
            () -> all(what).stream().filter(it -> it.at() >= from).toList(),
            it -> it.size() >= count)
        .get(count - 1);
  }

  private void read() {
    processes.forEach(
        (instance, process) ->
            process.drain().stream()
                .filter(line -> line.startsWith("! "))
                .map(line -> line.split(" ", -1))
                .forEach(
                    words -> events.add(new Event(instance, words[1], Long.parseLong(words[2])))));
  }

  @Override
  public void close() {
    processes.values().forEach(ChildJvm::close);
  }
}
