package io.registrar.benchmark.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.registrar.benchmark.harness.CallerThreads;
import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.harness.WriteLoad;
import io.registrar.benchmark.harness.WriteTarget;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three members of the etcd on the PATH, and a gRPC client that talks to one of them. */
final class EtcdScenario {
  private EtcdScenario() {}

  /** Returns the load after its warm-up. The client stays open until the process ends. */
  static WriteLoad start(Trial trial) throws Exception {
    int leader = Loopback.awaitAny(startMembers(trial), EtcdScenario::requireLeader);
    SampleAgents agents = new SampleAgents(trial.options().records);
    WriteLoad load = new WriteLoad(puts(leader, agents), 0);
    load.fill(agents);
    load.warmUp(2 * trial.options().warmUpSeconds);
    return load;
  }

  /** Reports the pace of threads whose puts a follower passes on to the leader. */
  static void atFollower(Trial trial) throws Exception {
    List<Integer> ports = startMembers(trial);
    int leader = Loopback.awaitAny(ports, EtcdScenario::requireLeader);
    int follower = ports.get((ports.indexOf(leader) + 1) % ports.size());
    SampleAgents agents = new SampleAgents(trial.options().records);
    WriteTarget target = puts(follower, agents);
    new WriteLoad(target, 0).fill(agents);
    CallerThreads callers = new CallerThreads(agents.count());
    callers.measure(target::writeAndWait, 2 * trial.options().warmUpSeconds);
    CallerThreads.Pace pace = callers.measure(target::writeAndWait, 2 * trial.options().seconds);
    trial.report("rate", pace.rate());
    trial.report("latency", pace.millis());
  }

  private static WriteTarget puts(int port, SampleAgents agents) {
    KV store = Client.builder().endpoints(url(port)).build().getKVClient();
    return number ->
        store.put(
            ByteSequence.from(agents.id(number), UTF_8), ByteSequence.from(agents.value(number)));
  }

  /** Returns the ports for clients. */
  private static List<Integer> startMembers(Trial trial) throws IOException {
    List<Integer> ports = Loopback.freePorts(6);
    String cluster =
        IntStream.range(0, 3)
            .mapToObj(i -> "m" + i + "=" + url(ports.get(3 + i)))
            .collect(Collectors.joining(","));
    for (int i = 0; i < 3; i++) {
      Subprocess.server(
          List.of(
              "etcd",
              "--name=m" + i,
              "--data-dir=" + trial.directory().resolve("m" + i),
              "--listen-client-urls=" + url(ports.get(i)),
              "--advertise-client-urls=" + url(ports.get(i)),
              "--listen-peer-urls=" + url(ports.get(3 + i)),
              "--initial-advertise-peer-urls=" + url(ports.get(3 + i)),
              "--initial-cluster=" + cluster,
              "--logger=zap",
              "--log-level=error"));
    }
    return ports.subList(0, 3);
  }

  private static void requireLeader(int port) throws Exception {
    try (Client client = Client.builder().endpoints(url(port)).build()) {
      StatusResponse status =
          client.getMaintenanceClient().statusMember(url(port)).get(5, TimeUnit.SECONDS);
      if (status.getLeader() != status.getHeader().getMemberId()) {
        throw new IOException("the member at port " + port + " is not the leader");
      }
    }
  }

  private static String url(int port) {
    return "http://" + Loopback.HOST + ":" + port;
  }
}
