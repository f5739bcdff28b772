package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cli.member.MemberVerb;
import io.registrar.fixture.process.Ports;
import io.registrar.tck.fault.Deadline;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Masters that keep the registry in a log among themselves, each in a process of its own with its
 * own disk, grown and shrunk by the operator's command.
 */
final class LogMasters extends MasterCluster {
  private static final Pattern FLAGS = Pattern.compile("(?m)^ +(--log_replica_id=.*)$");

  /** So many may come, whose addresses the fleet is told from the beginning. */
  private static final int MOST = 5;

  private final Ports logPorts = new Ports();

  /**
   * @param directory for their work directories
   * @param flags of all of them
   */
  LogMasters(Path directory, String... flags) {
    super(List.of("--registry=replicated_log"), directory, flags);
    Ports http = new Ports();
    for (int id = 1; id <= MOST; id++) {
      reserve(id, http.url(id));
    }
  }

  /** The first member of a log that begins with it alone, ready to be joined. */
  ChildMaster first() {
    return start(1, "--log_listen=" + address(1));
  }

  /** Members 1 to N of a log that begins with all of them. */
  void together(int count) {
    for (int id = 1; id <= count; id++) {
      start(id, flagsOf(id, count));
    }
  }

  /** The flags of a member of a log that begins with N. */
  String[] flagsOf(int id, int count) {
    return new String[] {"--log_replica_id=" + id, "--log_members=" + logPorts.members(count)};
  }

  /** Adds a member, starts it with the flags that this prints, and lets it vote. */
  ChildMaster grow(int id) {
    ChildMaster added = join(id);
    change("promote", id);
    return added;
  }

  /** Adds a member, and starts it with the flags that this prints. It does not vote. */
  ChildMaster join(int id) {
    Matcher flags = FLAGS.matcher(command("add", id + "@" + address(id)));
    assertThat(flags.find()).as("flags are printed").isTrue();
    return start(id, flags.group(1).split(" "));
  }

  /**
   * Promotes or removes a member. The lead may move meanwhile, on a busy machine; then the answer
   * breaks off, and the same is asked of the next leader.
   */
  void change(String verb, int id) {
    Deadline deadline = Deadline.after(Duration.ofMinutes(2));
    Result result = tryCommand(verb, String.valueOf(id));
    while (result.status() != 0 && !deadline.hasPassed()) {
      restartEnded();
      result = tryCommand(verb, String.valueOf(id));
    }
    assertThat(result.status()).as(result.text()).isZero();
  }

  /**
   * Waits until the fleet has had this many more requests acknowledged. Masters that end meanwhile
   * are started again, as a supervisor does: where two of three are left, one that loses its lease
   * on a busy machine is missed for ever.
   */
  void awaitWork(FleetProcess fleet, int more) {
    long least = fleet.acknowledged() + more;
    await(
        more + " more requests are acknowledged",
        () -> {
          if (fleet.acknowledged() >= least) {
            return true;
          }
          restartEnded().forEach(ended -> System.out.println("had to be restarted: " + ended));
          return false;
        });
  }

  /** What {@code registrar member ...} prints; it must succeed. */
  String command(String... arguments) {
    Result result = tryCommand(arguments);
    assertThat(result.status()).as(result.text()).isZero();
    return result.text();
  }

  /** How {@code registrar member ...} ends, and what it prints. */
  record Result(int status, String text) {}

  /** Any master may be asked; one that has just ended is passed over. */
  Result tryCommand(String... arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    URI master = awaitLeader().address();
    int status =
        new CommandLine(new MemberVerb())
            .setOut(out)
            .setErr(out)
            .execute(
                Stream.concat(Stream.of(arguments), Stream.of("--master=" + master))
                    .toArray(String[]::new));
    return new Result(status, text.toString());
  }

  /** The ids of those that vote, as {@code registrar member list} shows them. */
  List<Integer> voters() {
    return command("list")
        .lines()
        .filter(line -> line.contains(" voter ") || line.contains(" coordinator "))
        .map(line -> Integer.valueOf(line.substring(0, line.indexOf(' '))))
        .toList();
  }

  /** Where a member's log is. */
  Path log(int id) {
    return work(id).resolve("replicated_log").resolve("registry.log");
  }

  /** Where a member listens for the others. */
  String address(int id) {
    return logPorts.address(id);
  }
}
