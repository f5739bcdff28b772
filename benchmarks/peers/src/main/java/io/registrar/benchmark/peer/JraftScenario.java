package io.registrar.benchmark.peer;

import com.alipay.sofa.jraft.option.CliOptions;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.impl.cli.CliClientServiceImpl;
import com.alipay.sofa.jraft.util.Endpoint;
import io.registrar.benchmark.harness.BenchmarkOptions;
import io.registrar.benchmark.harness.Distance;
import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.SyncBaseline;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.harness.WriteLoad;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Three members of SOFAJRaft: callers in the leader's process, then one in another process. */
final class JraftScenario {
  private static final int CALL_MILLIS = 10_000;
  private static final int SNAPSHOT_SECONDS = 10;
  private static final String RATE = "rate ";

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

  static void run(Trial trial) throws Exception {
    BenchmarkOptions options = trial.options();
    List<Integer> ports = Loopback.freePorts(3);
    WriteLoad load = start(trial, ports, options.records, 0);
    SyncBaseline.compare(trial, load);
    load.reportRates(trial, 64, 1000);

    Subprocess client =
        Subprocess.java(
            List.of("-Dlogging.path=" + trial.directory()),
            JraftScenario.class,
            Stream.of(ports.get(0), options.records, options.warmUpSeconds, options.seconds)
                .map(String::valueOf)
                .toList());
    String line = client.readLine();
    while (!line.startsWith(RATE)) { // the library prints to standard output too
      line = client.readLine();
    }
    trial.report("remote", Double.parseDouble(line.substring(RATE.length())));
  }

  /**
   * The client. Takes the leader's port, the records, and the seconds to warm up and to measure.
   */
  public static void main(String[] arguments) throws Exception {
    Endpoint leader = new Endpoint(Loopback.HOST, Integer.parseInt(arguments[0]));
    SampleAgents agents = new SampleAgents(Integer.parseInt(arguments[1]));
    CliClientServiceImpl service = new CliClientServiceImpl();
    service.init(new CliOptions());
    WriteLoad load =
        new WriteLoad(
            number -> call(service.getRpcClient(), leader, JraftMember.entry(agents, number)), 0);
    load.rate(1, Double.parseDouble(arguments[2]));
    System.out.println(RATE + load.rate(1, Double.parseDouble(arguments[3])));
  }

  private static CompletableFuture<?> call(RpcClient client, Endpoint leader, byte[] entry)
      throws Exception {
    JraftMember.Put request = new JraftMember.Put();
    request.entry = entry;
    if (!Boolean.TRUE.equals(client.invokeSync(leader, request, CALL_MILLIS))) {
      throw new IOException("the leader did not apply a write");
    }
    return CompletableFuture.completedFuture(null);
  }
}
