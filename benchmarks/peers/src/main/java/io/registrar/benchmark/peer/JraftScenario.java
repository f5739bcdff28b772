package io.registrar.benchmark.peer;

import io.registrar.benchmark.harness.Distance;
import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.harness.WriteLoad;
import java.util.List;

/** Three members of SOFAJRaft, with callers in the leader's process. */
final class JraftScenario {
  private static final int SNAPSHOT_SECONDS = 10;

  private JraftScenario() {}

  /** Starts three members, and returns the load on their leader, which has the first port. */
  static WriteLoad start(Trial trial, List<Integer> ports, int records, int snapshotSeconds)
      throws Exception {
    String directory = trial.directory().toString();
    // Its RPC library would log into the user's home directory.
    System.setProperty("logging.path", directory);
    List<String> logging = List.of("-Dlogging.path=" + directory);
    List<Integer> known = Distance.knownPorts(trial, ports);
    // A member with priority 0 never stands for election.
    List<String> members =
        known.stream()
            .map(port -> Loopback.HOST + ":" + port + (port.equals(known.get(0)) ? "::100" : "::0"))
            .toList();
    String all = String.join(",", members);
    for (int i = 1; i < members.size(); i++) {
      Subprocess.java(
          logging,
          JraftMember.class,
          List.of(members.get(i), "" + ports.get(i), all, directory, "" + snapshotSeconds));
    }
    JraftMember leader =
        new JraftMember(members.get(0), ports.get(0), all, trial.directory(), snapshotSeconds);
    leader.awaitLeading();

    SampleAgents agents = new SampleAgents(records);
    WriteLoad load = new WriteLoad(number -> leader.append(JraftMember.entry(agents, number)), 0);
    load.fill(agents);
    load.warmUp(2 * trial.options().warmUpSeconds);
    return load;
  }

  static void paced(Trial trial) throws Exception {
    start(trial, Loopback.freePorts(3), SampleAgents.FEW, SNAPSHOT_SECONDS).reportLatencies(trial);
  }
}
