package io.registrar.campaign;

import io.registrar.campaign.cluster.Cluster;
import io.registrar.campaign.cluster.Master;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Moves the registry to a new one of the same engine, and gives the masters their settings. A move
 * that a fault interrupts is given up, or finished if the source says that the registry has left.
 */
final class Moves {
  private final Cluster cluster;
  private final Path home;
  private final Schedule schedule;
  private volatile String registry = "r0";
  private volatile boolean hasLeft;
  private Optional<Master> mover = Optional.empty();
  private int attempts;

  Moves(Cluster cluster, Path home, Schedule schedule) {
    this.cluster = cluster;
    this.home = home;
    this.schedule = schedule;
  }

  /** The name that the masters are configured with. */
  String registry() {
    return registry;
  }

  /** Learns from the masters' reports whether the registry has left. */
  void hear(String event) {
    if (event.matches("master\\d left " + registry + " .*")
        || event.endsWith(" MOVED from " + registry)) {
      hasLeft = true;
    }
  }

  void configure(String name) throws IOException {
    for (Master master : cluster.masters()) {
      List<String> lines = settings(master, name, cluster.masters());
      if (Boolean.getBoolean("campaign.crashDetection")) {
        lines.add("crash_detection=127.0.0.1:0");
      }
      master.configure(lines);
    }
    registry = name;
    hasLeft = false;
  }

  synchronized void begin(Master leader, String port) throws IOException {
    if (hasLeft) {
      return; // the last move must be finished first
    }
    mover = Optional.of(leader);
    if (cluster.masters().size() > 1 || registry.equals(target())) {
      attempts++; // a single master repeats a move that failed, which goes on where it was
    }
    // A master that leads on reads nothing from the target, and a single one has no standby to do
    // so.
    boolean leadsOn = cluster.masters().size() > 1 || attempts % 4 == 0;
    if (leadsOn ? migrate(port, "--keep_leading") : migrate(port)) {
      configure(target());
    }
  }

  /** Takes the next step of an interrupted move; true if none is left. */
  synchronized boolean finish() throws IOException {
    if (!hasLeft) {
      return true;
    }
    Master master = mover.orElseThrow();
    List<String> source = settings(master, registry, cluster.masters());
    source.add("work_dir=" + master.work());
    master.machine().kill(); // the command needs its files
    if (migrate(
        "--from=" + Files.write(home.resolve("source.flags"), source),
        "--work_dir=" + master.work())) {
      configure(target());
    }
    master.machine().release();
    return !hasLeft;
  }

  private boolean migrate(String... how) throws IOException {
    Stream<String> flags =
        settings(mover.orElseThrow(), target(), List.of(mover.get())).stream().map(it -> "--" + it);
    Stream<String> all = Stream.of(Stream.of("migrate"), Stream.of(how), flags).flatMap(it -> it);
    return Command.run(schedule, all.toArray(String[]::new)).isPresent();
  }

  private String target() {
    return "r" + attempts;
  }

  private List<String> settings(Master master, String name, List<Master> members)
      throws IOException {
    List<String> lines = new ArrayList<>(cluster.site().settings(master, name, members));
    lines.add("registry_name=" + name);
    return lines;
  }
}
