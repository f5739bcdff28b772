package io.registrar.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.registrar.cli.inspect.Cells;
import io.registrar.internal.tools.inspect.LostDisks;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Formats a cluster's status as tables or JSON.
 *
 * @param found the problems that need attention
 * @param gate present if a number of masters is expected
 */
record ClusterReport(Cluster cluster, List<String> found, Optional<RolloutGate> gate) {
  private static final String LINE = "%-28s %-10s %-21s %-16s %-16s %-10s %-10s %s";

  void print(PrintWriter out) {
    List<String> splits = cluster.splits();
    printProblems(out, splits);
    line(
        out,
        "MASTER",
        "STATE",
        "SINCE",
        "RELEASE",
        "APPLICATION",
        "DISK FREE",
        "CLOCK",
        "CERTIFICATE");
    for (MasterReport master : cluster.masters()) {
      if (master.responded()) {
        line(
            out,
            master.address(),
            master.status().path("state").asText(),
            master
                .time("since")
                .map(since -> since.toString().replaceAll("[.][0-9]+", ""))
                .orElse("-"),
            master.status().path("release").asText("-"),
            master.status().path("applicationVersion").asText("-"),
            diskLeft(master),
            clock(master),
            certificateLeft(master));
      } else {
        line(out, master.asked().toString(), "no answer", "-", "-", "-", "-", "-", "-");
      }
    }
    if (!cluster.members().isEmpty()) {
      out.println();
      MemberTable.print(out, cluster.members());
    }
    out.println();
    storage(out);
    cluster.masters().stream()
        .flatMap(master -> master.status().path("overdue").valueStream())
        .forEach(some -> out.println(Cells.printable(overdue(some))));
    cluster
        .warnings()
        .filter(warning -> !LostDisks.isWarning(warning))
        .forEach(warning -> out.println("warning: " + Cells.printable(warning)));
    cluster
        .withoutSuccessor()
        .ifPresent(warning -> out.println("warning: " + Cells.printable(warning)));
    printProblems(out, found.stream().filter(sentence -> !splits.contains(sentence)).toList());
    if (gate.isEmpty() && !cluster.knowsAllMasters()) {
      out.println(
          "note: without a list of members, a missing standby goes unnoticed; name every master"
              + " in --master, and their number in --expect");
    }
    if (cluster.voters() == 2) {
      out.println(
          "note: two voters bear no failure, since nobody leads while either is down; add a third");
    }
    gate.filter(it -> it.objections().isEmpty()).ifPresent(it -> out.println(it.tally()));
  }

  static void printProblems(PrintWriter out, List<String> problems) {
    problems.forEach(sentence -> out.println("problem: " + sentence));
  }

  static ObjectNode problemsAsJson(List<String> problems) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    problems.forEach(object.putArray("toLookAfter")::add);
    return object;
  }

  private void storage(PrintWriter out) {
    out.println(
        "storage: " + cluster.storage().path("registry").asText() + size(cluster.storage()));
    if (cluster.isDivided()) {
      cluster.masters().stream()
          .filter(MasterReport::responded)
          .forEach(master -> out.println(Cells.printable(holding(master))));
    }
    JsonNode backup = cluster.backup();
    out.println(
        "last backup: "
            + (backup.has("at")
                ? backup.get("at").asText()
                    + ", version "
                    + backup.path("version").asLong()
                    + Cells.printable(placeOfBackup())
                : !cluster.storage().has("version")
                    ? "unknown, since no master has read the records"
                    : backup.has("intervalSeconds")
                        ? "none yet"
                        : "none; set backup_dir to enable backups"));
  }

  /** The registry records a backup, but only the master that wrote it has the file. */
  private String placeOfBackup() {
    List<String> having = cluster.sayingBackupIsHere(true);
    if (!having.isEmpty()) {
      return ", in the backup_dir of " + String.join(" and ", having);
    }
    List<String> lacking = cluster.sayingBackupIsHere(false);
    return ", but its file was not "
        + (lacking.isEmpty() ? "looked for" : "found at " + String.join(" or ", lacking))
        + "; look on the leader of that time, or run 'registrar snapshot save'";
  }

  private static String holding(MasterReport master) {
    JsonNode storage = master.status().path("storage");
    String registry =
        storage.has("id")
            ? "registry " + storage.get("id").asText()
            : "it names no registry now, but may have records";
    return "  at " + master.asked() + ": " + registry + size(storage);
  }

  private static String size(JsonNode storage) {
    return storage.has("version")
        ? ", version "
            + storage.get("version").asLong()
            + ", epoch "
            + storage.path("epoch").asLong()
            + ", "
            + storage.path("records").asLong()
            + " records"
        : "";
  }

  private static String overdue(JsonNode some) {
    long records = some.path("records").asLong();
    return String.format(
        Locale.ROOT,
        "overdue: %d %s of the kind %s, by up to %s: %s",
        records,
        records == 1 ? "record" : "records",
        some.path("kind").asText(),
        roughly(Duration.ofSeconds(some.path("longestSeconds").asLong())),
        some.path("explanation").asText());
  }

  private static String roughly(Duration time) {
    if (time.toHours() >= 2) {
      return time.toDays() >= 2 ? time.toDays() + " days" : time.toHours() + " h";
    }
    return time.toMinutes() >= 2 ? time.toMinutes() + " min" : time.toSeconds() + " s";
  }

  private static String diskLeft(MasterReport master) {
    return least(master.status().path("disks"), flag -> (long) Cluster.freePercent(master, flag))
        .map(percent -> percent + " %")
        .orElse("-");
  }

  private static String certificateLeft(MasterReport master) {
    return least(
            master.status().path("certificates"),
            flag -> Cluster.certificateLeft(master, flag).map(Duration::toDays).orElse(0L))
        .map(days -> days + " days")
        .orElse("-");
  }

  private String clock(MasterReport master) {
    long tenths = Math.round(cluster.clockOffset(master).toMillis() / 100.0);
    return String.format(Locale.ROOT, "%+.1fs", tenths / 10.0);
  }

  private static Optional<Long> least(JsonNode fields, Function<String, Long> measure) {
    Stream<String> names = fields.properties().stream().map(Map.Entry::getKey);
    return names.map(measure).min(Long::compare);
  }

  /** The whole report as one object, with each master's status and the leader's member list. */
  ObjectNode json() {
    ObjectNode all = problemsAsJson(found);
    all.put("knowsAllMasters", cluster.knowsAllMasters());
    gate.ifPresent(it -> all.put("mastersInOrder", it.inOrder()));
    cluster.leader().ifPresent(leads -> all.put("leader", leads.address()));
    for (MasterReport master : cluster.masters()) {
      ObjectNode one = all.withArray("masters").addObject();
      one.put("address", master.address());
      if (master.responded()) {
        one.put("clockOffsetMillis", cluster.clockOffset(master).toMillis());
        master
            .status()
            .properties()
            .forEach(field -> one.putIfAbsent(field.getKey(), field.getValue()));
      } else {
        one.put("state", "unreachable").put("failure", master.failure());
      }
    }
    all.set("members", cluster.members().isMissingNode() ? all.arrayNode() : cluster.members());
    all.set("storage", cluster.storage());
    if (cluster.backup().isObject()) {
      all.set("backup", cluster.backup());
    }
    return all;
  }

  private static void line(PrintWriter out, Object... cells) {
    out.println(String.format(Locale.ROOT, LINE, cells).stripTrailing());
  }
}
