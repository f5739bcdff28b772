package io.registrar.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What all masters of a cluster have answered, together. */
record Cluster(List<MasterReport> masters) {
  /** The master that leads, if one does that has answered. */
  Optional<MasterReport> leader() {
    return masters.stream().filter(MasterReport::leads).findFirst();
  }

  /** The leader knows best; else whoever has answered. */
  private JsonNode best() {
    return leader()
        .or(() -> masters.stream().filter(MasterReport::isThere).findFirst())
        .map(MasterReport::status)
        .orElse(MissingNode.getInstance());
  }

  /** Who keeps the registry; none where it is not kept by members. */
  JsonNode members() {
    return best().path("members");
  }

  JsonNode storage() {
    return best().path("storage");
  }

  JsonNode backup() {
    return best().path("backup");
  }

  /** By how much a master's clock is ahead of the leader's. */
  Duration clockOffset(MasterReport master) {
    return master.isThere() && leader().isPresent()
        ? master.clock().minus(leader().get().clock())
        : Duration.ZERO;
  }

  /** By how much that may be wrong: a master that is slow to answer tells an older time. */
  Duration clockDoubt(MasterReport master) {
    return leader()
        .map(leads -> leads.took().plus(master.took()).dividedBy(2))
        .orElse(Duration.ZERO);
  }

  /** How long a certificate is valid yet, by this machine's clock. */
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
