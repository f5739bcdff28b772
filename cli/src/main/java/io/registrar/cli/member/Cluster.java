package io.registrar.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.registrar.cli.inspect.Cells;
import io.registrar.internal.tools.inspect.LostDisks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The status reports of all masters in a cluster. */
record Cluster(List<MasterReport> masters) {
  /** The leader, if it responded. */
  Optional<MasterReport> leader() {
    return masters.stream().filter(MasterReport::leads).findFirst();
  }

  /** A sentence each if the masters have several leaders, or several registries. */
  List<String> splits() {
    // The instant tells a master that was asked at two addresses from two that advertise the same.
    Map<String, String> leaders = new LinkedHashMap<>();
    Map<String, List<String>> registries = new LinkedHashMap<>();
    for (MasterReport master : masters) {
      JsonNode status = master.status();
      if (master.leads()) {
        String who = status.path("id").asText(status.path("address").asText());
        leaders.putIfAbsent(who + " " + status.path("since"), master.asked().toString());
      }
      String id = status.path("storage").path("id").asText();
      if (!id.isEmpty()) {
        registries.computeIfAbsent(id, any -> new ArrayList<>()).add(master.asked().toString());
      }
    }
    List<String> splits = new ArrayList<>();
    if (leaders.size() > 1) {
      splits.add(
          leaders.size()
              + " masters claim to be the leader: "
              + String.join(", ", leaders.values())
              + "; check that --master lists only one cluster, and ask again, since the lead may"
              + " just have changed. If it stays so, stop all but the one whose records you"
              + " keep, and delete nothing");
    }
    if (registries.size() > 1) {
      splits.add(
          "the masters hold "
              + registries.size()
              + " different registries: "
              + registries.entrySet().stream()
                  .map(each -> each.getKey() + " at " + String.join(" and ", each.getValue()))
                  .collect(Collectors.joining(", "))
              + "; check that --master lists only one cluster."
              + " Then check their storage options, and that their volumes are mounted. Compare"
              + " their records in 'registrar status', stop the masters of all but the one that"
              + " you keep, and delete nothing");
    }
    return splits;
  }

  /** Whether masters may hold different records. After a recovery, two logs have one registry. */
  boolean isDivided() {
    return !splits().isEmpty() || warnings().anyMatch(it -> it.contains(" runs with another log"));
  }

  /** The masters' warnings, each once. */
  Stream<String> warnings() {
    return masters.stream()
        .flatMap(master -> master.status().path("warnings").valueStream())
        .map(JsonNode::asText)
        .distinct();
  }

  /**
   * What the masters advise if new disks rule out a majority. Wrong advice can give two leaders, so
   * a master that leads or has doubts overrules those that may be cut off from it.
   */
  List<String> lostDisks() {
    if (leader().isPresent()) {
      return List.of();
    }
    return LostDisks.BY_RANK.stream()
        .map(words -> warnings().filter(it -> it.startsWith(words)).map(Cells::printable).toList())
        .filter(said -> !said.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** A warning if only masters that never lead stand by. One worker may be all that is wanted. */
  Optional<String> withoutSuccessor() {
    List<String> never =
        masters.stream().filter(MasterReport::neverLeads).map(MasterReport::address).toList();
    boolean could =
        masters.stream()
            .anyMatch(
                it -> it.responded() && !it.leads() && !it.neverLeads() && it.trouble().isEmpty());
    return never.isEmpty() || could
        ? Optional.empty()
        : Optional.of("no standby could lead; these are set never to: " + String.join(", ", never));
  }

  /** The leader's status, or else that of the first master that responded. */
  private JsonNode best() {
    List<MasterReport> responded = masters.stream().filter(MasterReport::responded).toList();
    return leader()
        .or(() -> responded.stream().filter(Cluster::hasRecords).findFirst())
        .or(() -> responded.stream().findFirst())
        .map(MasterReport::status)
        .orElse(MissingNode.getInstance());
  }

  private static boolean hasRecords(MasterReport master) {
    return master.status().path("storage").has("version");
  }

  /** The storage's members; missing if it has none. */
  JsonNode members() {
    return best().path("members");
  }

  /** Only a list of members reveals a master that nobody named. */
  boolean knowsAllMasters() {
    return !members().isEmpty();
  }

  long voters() {
    return members()
        .valueStream()
        .filter(it -> !it.path("role").asText().equals("learner"))
        .count();
  }

  JsonNode storage() {
    return best().path("storage");
  }

  JsonNode backup() {
    return best().path("backup");
  }

  /** The masters that say this of the last backup's file. One that lags speaks of an older file. */
  List<String> sayingBackupIsHere(boolean here) {
    return masters.stream()
        .filter(it -> it.status().at("/backup/at").equals(backup().path("at")))
        .filter(it -> it.status().at("/backup/here").equals(BooleanNode.valueOf(here)))
        .map(MasterReport::address)
        .distinct()
        .toList();
  }

  /** By how much a master's clock is ahead of the leader's. */
  Duration clockOffset(MasterReport master) {
    return master.responded() && leader().isPresent()
        ? master.clock().minus(leader().get().clock())
        : Duration.ZERO;
  }

  /** The error bound of the clock offset: half of each request's round-trip time. */
  Duration clockErrorBound(MasterReport master) {
    return leader()
        .map(leads -> leads.took().plus(master.took()).dividedBy(2))
        .orElse(Duration.ZERO);
  }

  /** A certificate's remaining validity, by this machine's clock. */
  static Optional<Duration> certificateLeft(MasterReport master, String flag) {
    return MasterReport.time(master.status().path("certificates"), flag)
        .map(until -> Duration.between(Instant.now(), until));
  }

  static int freePercent(MasterReport master, String flag) {
    JsonNode disk = master.status().path("disks").path(flag);
    double total = disk.path("totalBytes").asDouble();
    return total > 0 ? (int) (100 * disk.path("freeBytes").asDouble() / total) : 100;
  }
}
