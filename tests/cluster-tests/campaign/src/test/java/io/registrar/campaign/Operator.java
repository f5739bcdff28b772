package io.registrar.campaign;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.campaign.check.History;
import io.registrar.campaign.check.Sighting;
import io.registrar.campaign.cluster.Cluster;
import io.registrar.campaign.cluster.Master;
import io.registrar.campaign.embedder.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Follows the manual with the {@code registrar} command, during the faults and after them. */
final class Operator {
  private final Cluster cluster;
  private final Path home;
  private final History history;
  private final Schedule schedule;
  private final Moves moves;
  private final Set<Master> removed = ConcurrentHashMap.newKeySet();

  /** What an operator may do at any time. */
  enum Act {
    HAND_OVER,
    BACK_UP,
    MOVE,
    REMOVE_MEMBER
  }

  Operator(Cluster cluster, Path home, History history, Schedule schedule, Moves moves) {
    this.cluster = cluster;
    this.home = home;
    this.history = history;
    this.schedule = schedule;
    this.moves = moves;
  }

  /** Learns from the masters' reports which of them must be reset to rejoin. */
  void hear(String event) {
    cluster.masters().stream()
        .filter(
            master ->
                event.startsWith(master + " ") && event.contains("removed from the membership"))
        .forEach(removed::add);
  }

  /** May fail, as the faults allow. */
  void act(Act act, Master any) throws IOException {
    Optional<Master> leader = cluster.leader();
    Optional<String> port =
        leader.flatMap(Master::conversation).map(it -> "--master=" + it.adminPort());
    if (port.isEmpty()) {
      return;
    }
    switch (act) {
      case HAND_OVER -> Command.run(schedule, "leader", "transfer", "--seconds=10", port.get());
      case BACK_UP -> backUp(port.get());
      case MOVE -> moves.begin(leader.get(), port.get());
      case REMOVE_MEMBER -> {
        if (cluster.site().member(any, moves.registry()).isPresent()) {
          Command.run(
              schedule, "member", "remove", Integer.toString(any.id()), "--seconds=10", port.get());
        }
      }
    }
  }

  private void backUp(String port) throws IOException {
    Path file = home.resolve("backup.snapshot");
    if (Command.run(schedule, "snapshot", "save", file.toString(), port).isEmpty()) {
      return;
    }
    List<Entry> entries = new ArrayList<>();
    ObjectMapper json = new ObjectMapper();
    try (var in = new GZIPInputStream(Files.newInputStream(file))) {
      for (String line : new String(in.readAllBytes(), UTF_8).split("\n")) {
        var record = json.readTree(line);
        if (record.path("kind").asText().equals(Entry.TYPE.kind())) {
          entries.add(json.treeToValue(record.get("json"), Entry.class));
        }
      }
    }
    history.add(
        new Sighting(
            "the backup of " + history.now(), history.now(), Entry.state(entries.stream())));
  }

  /** Takes the next step to make every master a voter; true if all are. */
  boolean completeMembers() throws IOException {
    if (cluster.site().member(cluster.masters().get(0), moves.registry()).isEmpty()) {
      return true;
    }
    Optional<String> port =
        cluster.leader().flatMap(Master::conversation).map(it -> "--master=" + it.adminPort());
    for (Master master : List.copyOf(removed)) {
      schedule.note("the operator empties the work directory of " + master);
      master.reset();
      removed.remove(master);
    }
    Optional<String> members = port.flatMap(it -> Command.run(schedule, "member", "list", it));
    if (members.isEmpty()) {
      return false;
    }
    for (Master master : cluster.masters()) {
      if (!Pattern.compile("(?m)^" + master.id() + " +(voter|coordinator)")
          .matcher(members.get())
          .find()) {
        Command.run(
            schedule,
            "member",
            "add",
            cluster.site().member(master, moves.registry()).orElseThrow(),
            port.get());
        Command.run(
            schedule,
            "member",
            "promote",
            Integer.toString(master.id()),
            "--seconds=5",
            port.get());
        return false;
      }
    }
    return true;
  }
}
