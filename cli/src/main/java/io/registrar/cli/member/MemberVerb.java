package io.registrar.cli.member;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.OutputForm;
import io.registrar.internal.tools.inspect.LostDisks;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/**
 * [Internal] {@code registrar member}: lists a storage's members, and changes them one at a time.
 */
@Command(
    name = "member",
    sortOptions = false,
    synopsisSubcommandLabel = "list|add|promote|move|remove",
    description = {
      "Shows and changes the members that replicate a registry, while its masters run.",
      "To grow the cluster: 'add' a member, start it with the printed flags, then"
          + " 'promote' it."
    })
public final class MemberVerb extends MasterVerb {
  /** Just above the master's own limit, because a hung master must not hold up the list. */
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(12);

  /** The master tries for two minutes to give a member an address, before it says why it cannot. */
  private static final Duration ADDRESS_TIMEOUT = MasterClient.RESPONSE_TIMEOUT.plusMinutes(2);

  /** For a list that only chooses the words of a result, and must not hold up the change. */
  private static final Duration WORDING_TIMEOUT = Duration.ofSeconds(3);

  /** How the masters of all releases refuse to add a voter, at whichever address. */
  private static final String ALREADY_A_VOTER = " is already a voter";

  public MemberVerb() {
    super("list, add, promote, move or remove", "registrar member list");
  }

  @Command(
      name = "list",
      description = {
        "Lists the voters and learners, each with its state.",
        "A member is healthy, behind (catching up, or unable to write) or silent (no recent contact)."
      })
  int list(
      @Option(
              names = "--check",
              description =
                  "Exits with status 4 unless all voters are healthy, or if a voter's master is not in order,"
                      + " or the masters have two leaders or two registries. For rollouts, use 'registrar status --expect'.")
          boolean check,
      @Option(
              names = "--output",
              paramLabel = "FORM",
              description = "table, or json (one object per line). Default: table")
          @Nullable OutputForm form)
      throws CannotRunException, InterruptedException {
    Cluster cluster = check ? cluster(STATUS_TIMEOUT) : new Cluster(List.of());
    List<String> splits = cluster.splits();
    if (!splits.isEmpty()) { // no list follows: it would show one side alone, and look healthy
      if (form == OutputForm.JSON) {
        out().println(ClusterReport.problemsAsJson(splits));
      } else {
        ClusterReport.printProblems(out(), splits);
      }
      return ExitStatus.NOT_KEPT.status();
    }
    JsonNode members = client().ask("GET", "/members", BodyPublishers.noBody()).path("members");
    if (form == OutputForm.JSON) {
      members.forEach(member -> out().println(member));
    } else {
      MemberTable.print(out(), members);
    }
    List<String> complaints = complaintsOfVoters(cluster, members);
    ClusterReport.printProblems(err(), complaints); // the output has only members
    if (!members.isEmpty() && !areHealthy(members)) {
      ClusterReport.printProblems(err(), check ? cluster.lostDisks() : lostDisks());
    }
    boolean passes = !check || (areHealthy(members) && complaints.isEmpty());
    return passes ? ExitStatus.OK.status() : ExitStatus.NOT_KEPT.status();
  }

  /** Asks the other masters only to confirm a loss, so that a dead one delays no ordinary list. */
  private List<String> lostDisks() throws InterruptedException {
    try {
      JsonNode status = client(STATUS_TIMEOUT).ask("GET", "/status", BodyPublishers.noBody());
      return status
              .path("warnings")
              .valueStream()
              .map(JsonNode::asText)
              .anyMatch(LostDisks::isWarning)
          ? cluster(STATUS_TIMEOUT).lostDisks()
          : List.of();
    } catch (CannotRunException e) {
      LoggerFactory.getLogger(MemberVerb.class).debug("the list goes without the warnings", e);
      return List.of();
    }
  }

  /** Where there is no learner, a master is a voter's even if no member announces its address. */
  private static List<String> complaintsOfVoters(Cluster cluster, JsonNode members) {
    List<JsonNode> voters =
        members.valueStream().filter(it -> !it.path("role").asText().equals("learner")).toList();
    return cluster.masters().stream()
        .filter(master -> voters.size() == members.size() || voters.stream().anyMatch(master::runs))
        .flatMap(master -> master.complaint().stream())
        .distinct()
        .toList();
  }

  /** Ignores learners, which are in no quorum. A voter in an unknown state counts as unhealthy. */
  private static boolean areHealthy(JsonNode members) {
    // A master that has no log yet lists only itself, as a learner.
    boolean hasVoter = false;
    boolean healthy = true;
    for (JsonNode member : members) {
      if (!member.path("role").asText().equals("learner")) {
        hasVoter = true;
        healthy &= member.path("state").asText().equals("healthy");
      }
    }
    return hasVoter && healthy;
  }

  @Command(
      name = "add",
      description = {
        "Announces a new member's address, and prints the flags to start it with.",
        "The member is a non-voting learner until it is promoted.",
        "Succeeds without a change if it is already a voter at that address."
      })
  int add(
      @Parameters(paramLabel = "ID@HOST:PORT", description = "The new member's id and address.")
          String place)
      throws CannotRunException, InterruptedException {
    int at = place.indexOf('@');
    if (at < 1) {
      throw misused(
          "add",
          "a new member must be given as ID@HOST:PORT, such as 4@10.0.0.4:5051; got '"
              + place
              + "'");
    }
    int id = id("add", place.substring(0, at));
    JsonNode answer;
    try {
      answer = client(ADDRESS_TIMEOUT).ask("PUT", "/members/" + id, address(place, at));
    } catch (CannotRunException refusal) {
      String voter = "member " + id + ALREADY_A_VOTER;
      String address = place.substring(at + 1);
      if (!String.valueOf(refusal.getMessage()).startsWith(voter)
          || roster(client()).filter(it -> it.votesAt(id, address)).isEmpty()) {
        throw refusal;
      }
      out().println(voter + " at " + address + "; nothing had to be done");
      return ExitStatus.OK.status();
    }
    out().println("Start the new member with these flags; give the last one to every other member");
    out().println("at its next start:");
    String flags = answer.path("flags").asText();
    out().println("  " + flags);
    if (flags.contains("@HOST:")) {
      out().println("Replace HOST with that member's address.");
      out()
          .println("'registrar member move ID@HOST:PORT' announces it to all members permanently.");
    }
    out().println("Then: registrar member promote " + id);
    return ExitStatus.OK.status();
  }

  private static BodyPublisher address(String place, int at) {
    return BodyPublishers.ofString(
        JsonNodeFactory.instance.objectNode().put("address", place.substring(at + 1)).toString());
  }

  @Command(
      name = "move",
      description = {
        "Announces a member's new address to all members.",
        "Works before or after the move, even if moved members have left the cluster"
            + " without a quorum."
      })
  int move(
      @Parameters(paramLabel = "ID@HOST:PORT", description = "The member's id and new address.")
          String place)
      throws CannotRunException, InterruptedException {
    int at = place.indexOf('@');
    if (at < 1) {
      throw misused(
          "move",
          "a member to move must be given as ID@HOST:PORT, such as 2@10.0.0.9:5051; got '"
              + place
              + "'");
    }
    int id = id("move", place.substring(0, at));
    JsonNode answer =
        client(ADDRESS_TIMEOUT).ask("PUT", "/members/" + id + "/address", address(place, at));
    out().println("member " + id + " now has the address " + place.substring(at + 1));
    out().println("Use these flags at its next start:");
    out().println("  " + answer.path("flags").asText());
    return ExitStatus.OK.status();
  }

  @Command(name = "promote", description = "Makes a learner a voter once it has caught up.")
  int promote(
      @Parameters(paramLabel = "ID", description = "The id of a running learner.") String id,
      @Option(
              names = "--seconds",
              paramLabel = "N",
              defaultValue = "120",
              description = "How long to wait. Default: ${DEFAULT-VALUE}")
          int seconds)
      throws CannotRunException, InterruptedException {
    change("POST", checked("promote", id, seconds) + "/promote", seconds);
    out().println("member " + id + " is now a voter");
    return ExitStatus.OK.status();
  }

  @Command(name = "remove", description = "Removes a voter, which can then be stopped.")
  int remove(
      @Parameters(paramLabel = "ID", description = "The voter's id.") String id,
      @Option(
              names = "--seconds",
              paramLabel = "N",
              defaultValue = "120",
              description = "How long to wait. Default: ${DEFAULT-VALUE}")
          int seconds)
      throws CannotRunException, InterruptedException {
    int member = checked("remove", id, seconds);
    Optional<Roster> before = roster(client(WORDING_TIMEOUT));
    // Sent whatever the list says, since without a leader that may be stale.
    change("DELETE", String.valueOf(member), seconds);
    if (before.isEmpty() || before.get().votes(member)) {
      out().println("member " + id + " is no longer a voter; it can be stopped");
    } else if (before.get().has(member)) {
      out().println("member " + id + " is a learner, so nothing had to be done; it can be stopped");
    } else {
      out().println("there is no member " + id + "; nothing had to be done");
    }
    return ExitStatus.OK.status();
  }

  /** Empty if the list is late or refused, as it is to a caller who may change but not read. */
  private Optional<Roster> roster(MasterClient client) throws InterruptedException {
    try {
      return Optional.of(
          new Roster(client.ask("GET", "/members", BodyPublishers.noBody()).path("members")));
    } catch (CannotRunException e) {
      LoggerFactory.getLogger(MemberVerb.class).debug("the change goes without the list", e);
      return Optional.empty();
    }
  }

  /** Checks the arguments of a change, and returns the member's id. */
  private int checked(String command, String id, int seconds) {
    checkSeconds(command, seconds);
    return id(command, id);
  }

  private void change(String method, String path, int seconds)
      throws CannotRunException, InterruptedException {
    client()
        .askAndFollow(
            method,
            "/members/" + path + "?seconds=" + seconds,
            Duration.ofSeconds(seconds),
            sentence -> out().println(sentence));
  }

  private int id(String command, String text) {
    try {
      int id = Integer.parseInt(text);
      if (id >= 1 && id <= 65_535) {
        return id;
      }
    } catch (NumberFormatException e) {
      throw notAnId(command, text);
    }
    throw notAnId(command, text);
  }

  private ParameterException notAnId(String command, String text) {
    return misused(
        command, "a member's id must be a whole number from 1 to 65535; got '" + text + "'");
  }
}
