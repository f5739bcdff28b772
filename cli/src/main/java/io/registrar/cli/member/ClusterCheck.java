package io.registrar.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists the problems in a cluster that need an operator's attention, one sentence each. */
final class ClusterCheck {
  static final String NO_LEADER = "no leader among the reachable masters";
  static final Duration EXPIRY_WARNING = Duration.ofDays(14);
  static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(2);
  static final int MIN_FREE_DISK_PERCENT = 10;

  private static final String HEALTHY = "healthy";

  private final Cluster cluster;
  private final List<String> found = new ArrayList<>();

  private ClusterCheck(Cluster cluster) {
    this.cluster = cluster;
  }

  static List<String> of(Cluster cluster) {
    ClusterCheck check = new ClusterCheck(cluster);
    check.lead();
    cluster.masters().forEach(check::master);
    cluster.members().forEach(check::member);
    check.backup();
    return List.copyOf(check.found);
  }

  private void lead() {
    found.addAll(cluster.splits());
    if (cluster.leader().isEmpty()) {
      found.add(NO_LEADER);
      found.addAll(cluster.lostDisks());
    }
  }

  private void master(MasterReport master) {
    if (!master.responded()) {
      found.add(
          "the master at " + master.asked() + " did not report its status: " + master.failure());
      return;
    }
    master.complaint().ifPresent(found::add);
    Duration clock = cluster.clockOffset(master);
    if (clock.abs().compareTo(MAX_CLOCK_SKEW.plus(cluster.clockErrorBound(master))) > 0) {
      found.add(
          "the clock of "
              + master.address()
              + " is "
              + clock.abs().toSeconds()
              + " s "
              + (clock.isNegative() ? "behind" : "ahead of")
              + " the leader's");
    }
    master
        .status()
        .path("certificates")
        .properties()
        .forEach(each -> certificate(master, each.getKey()));
    master.status().path("disks").properties().forEach(each -> disk(master, each.getKey()));
  }

  private void certificate(MasterReport master, String flag) {
    Optional<Duration> left = Cluster.certificateLeft(master, flag);
    if (left.filter(it -> it.compareTo(EXPIRY_WARNING) < 0).isPresent()) {
      found.add(
          "the certificate in --"
              + flag
              + " of "
              + master.address()
              + (left.get().isNegative()
                  ? " has expired"
                  : " expires in " + left.get().toDays() + " days"));
    }
  }

  private void disk(MasterReport master, String flag) {
    int free = Cluster.freePercent(master, flag);
    if (free < MIN_FREE_DISK_PERCENT) {
      found.add(
          "the disk of --" + flag + " of " + master.address() + " has only " + free + " % free");
    }
  }

  private void member(JsonNode member) {
    String state = member.path("state").asText(HEALTHY);
    if (!state.equals(HEALTHY)) {
      found.add("member " + member.path("id").asInt() + " is " + state + ": " + meaning(state));
    } else if (!member.has("master") && isAnyMasterMissing()) {
      found.add(
          "the master of member "
              + member.path("id").asInt()
              + " has not announced its address, so it was not checked; read its log, or add it to --master");
    }
  }

  /** A master that announces no address, such as a single one, may have been asked directly. */
  private boolean isAnyMasterMissing() {
    long answered =
        cluster.masters().stream()
            .filter(MasterReport::responded)
            .map(MasterReport::address)
            .distinct()
            .count();
    return answered < cluster.members().size();
  }

  private String meaning(String state) {
    if (!cluster.lostDisks().isEmpty()) {
      return "its vote is missing";
    }
    return state.equals("behind")
        ? "it is catching up, or cannot write to its disk; do not stop another member meanwhile"
        : "no recent contact; do not stop another member until it is back";
  }

  /** Allows twice the interval, because a backup may be in progress. */
  private void backup() {
    Optional<MasterReport> leader = cluster.leader();
    if (leader.isEmpty()) {
      return;
    }
    JsonNode backup = leader.get().status().path("backup");
    if (backup.has("intervalSeconds")) {
      Instant now = leader.get().time("time").orElseGet(Instant::now);
      Instant last =
          MasterReport.time(backup, "at").or(() -> leader.get().time("since")).orElse(now);
      long most = 2 * backup.get("intervalSeconds").asLong();
      if (Duration.between(last, now).toSeconds() > most) {
        found.add(
            "no backup was made since "
                + last
                + ", although the interval is "
                + most / 2
                + " seconds");
      } else if (Duration.between(now, last).toSeconds() > Math.max(most, 60)) {
        found.add(
            "the last backup is dated " + last + ", ahead of the leader's clock: check the clocks");
      }
    }
  }
}
