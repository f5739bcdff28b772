package io.registrar.cluster.calls;

import static io.registrar.cluster.calls.CallingService.CALLERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.cluster.calls.CallingService.Version;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.TcpProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three processes of {@link CallingService} count through a kill, a pause, cut links and a rolling
 * deployment with a migration. All the while, replies are lost and requests come late.
 */
@Tag("long")
@Timeout(900)
class NamedCallsTest {
  private static final Duration LONG = Duration.ofMinutes(2);
  private static final Duration CUT = Duration.ofSeconds(3);

  @TempDir private Path home;
  private final Tally tally = new Tally();
  private final List<Instance> instances = new ArrayList<>();
  private final List<TcpProxy> storageLinks = new ArrayList<>();
  private int processes;

  @AfterEach
  void stop() throws IOException {
    for (Instance instance : instances) {
      instance.process.close();
      instance.relay.close();
    }
    for (TcpProxy link : storageLinks) {
      link.close();
    }
  }

  @Test
  void replicatedLog() throws Exception {
    List<Integer> ports = List.of(FreePorts.next(), FreePorts.next(), FreePorts.next());
    List<String> members = new ArrayList<>();
    for (int port : ports) {
      int link = linkTo(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)).getPort();
      members.add((members.size() + 1) + "@127.0.0.1:" + link);
    }
    for (int id = 1; id <= 3; id++) {
      instances.add(
          new Instance(
              List.of(
                  "--registry=replicated_log",
                  "--log_replica_id=" + id,
                  "--log_listen=127.0.0.1:" + ports.get(id - 1),
                  "--log_members=" + String.join(",", members))));
    }
    count();
  }

  @Test
  void postgres() throws Exception {
    PostgresServer server = PostgresServer.shared();
    String url = PostgresServer.url(linkTo(server.address()), server.createDatabase());
    List<String> flags = new ArrayList<>(List.of("--registry=jdbc"));
    server.options(url).forEach((name, value) -> flags.add("--" + name + "=" + value));
    for (int id = 1; id <= 3; id++) {
      instances.add(new Instance(flags));
    }
    count();
  }

  private InetSocketAddress linkTo(InetSocketAddress server) throws IOException {
    TcpProxy link = TcpProxy.to(server);
    storageLinks.add(link);
    return link.address();
  }

  private void count() throws Exception {
    awaitCalls();
    killLeader();
    pauseLeader();
    cutLinks();
    deploy();
    requireNoGrowthOfReceipts();
    until(
        "replies were lost, and requests came late",
        () ->
            instances.stream().mapToInt(it -> it.relay.lostReplies()).sum() >= 10
                && instances.stream().mapToInt(it -> it.relay.lateRequests()).sum() >= 10);
    for (Instance instance : instances) {
      instance.ask("rest");
    }
    instances.get(0).ask("counts");
    tally.requireExactCounts();
    assertThat(tally.refusals()).isPositive();
    System.out.println(tally.calls() + " calls acknowledged, " + tally.refusals() + " refused");
  }

  private void killLeader() throws Exception {
    Instance leader = leaderOf(instances);
    leader.process.kill();
    tally.killed(leader.name);
    leader.restart(Version.OLD);
    awaitCalls();
  }

  private void pauseLeader() throws Exception {
    Instance leader = leaderOf(instances);
    leader.process.stop();
    leaderOf(without(leader));
    leader.process.resume();
    awaitCalls();
  }

  private void cutLinks() throws Exception {
    instances.forEach(it -> it.relay.cut());
    Thread.sleep(CUT.toMillis());
    instances.forEach(it -> it.relay.heal());
    awaitCalls();
    storageLinks.forEach(TcpProxy::partition);
    Thread.sleep(CUT.toMillis());
    storageLinks.forEach(TcpProxy::heal);
    awaitCalls();
  }

  private void deploy() throws Exception {
    Instance last = leaderOf(instances);
    Instance first = without(last).get(0);
    first.upgrade();
    until(
        "old code declines the new name and the new field",
        () -> first.callersOfNewCode().stream().allMatch(tally::wasDeclined));
    awaitCalls();
    assertThat(first.callersOfNewCode()).allMatch(caller -> tally.calls(caller) == 0);
    without(last).get(1).upgrade();
    awaitCalls();
    last.upgrade();
    awaitCalls();
    until(
        "new code performs them",
        () -> first.callersOfNewCode().stream().allMatch(caller -> tally.calls(caller) > 0));
  }

  /** Every caller has had a call acknowledged, but not all need have waited at once. */
  private void requireNoGrowthOfReceipts() throws Exception {
    int callers = instances.size() * CALLERS;
    long before = Long.parseLong(instances.get(0).ask("receipts"));
    long enough = tally.calls() + 30L * callers;
    until("thirty more calls for each caller", () -> tally.calls() >= enough);
    assertThat(Long.parseLong(instances.get(0).ask("receipts")))
        .as("the receipts")
        .isPositive()
        .isLessThanOrEqualTo(before + callers);
  }

  /** Waits until every caller that any leader can serve has had more calls acknowledged. */
  private void awaitCalls() {
    instances.forEach(Instance::listen);
    List<String> callers = instances.stream().flatMap(it -> it.usualCallers().stream()).toList();
    List<Long> before = callers.stream().map(tally::calls).toList();
    until(
        "all callers go on",
        () ->
            IntStream.range(0, callers.size())
                .allMatch(i -> tally.calls(callers.get(i)) > before.get(i) + 3));
  }

  private List<Instance> without(Instance one) {
    return instances.stream().filter(it -> it != one).toList();
  }

  private Instance leaderOf(List<Instance> some) {
    return await("a leader")
        .pollInSameThread()
        .atMost(LONG)
        .until(() -> whoLeads(some), Optional::isPresent)
        .orElseThrow();
  }

  private static Optional<Instance> whoLeads(List<Instance> some) throws Exception {
    for (Instance instance : some) {
      if (Boolean.parseBoolean(instance.ask("leads"))) {
        return Optional.of(instance);
      }
    }
    return Optional.empty();
  }

  private void until(String what, Callable<Boolean> condition) {
    await(what)
        .pollInSameThread()
        .atMost(LONG)
        .until(
            () -> {
              instances.forEach(Instance::listen);
              return condition.call();
            });
  }

  /** A work directory and a port, through the processes that have them. */
  private final class Instance {
    private final List<String> flags;
    private final UnreliableRelay relay;
    private ChildJvm process;
    private String name = "";

    Instance(List<String> storage) throws IOException {
      int port = FreePorts.next();
      relay = new UnreliableRelay(port, ThisRun.seed(1) + instances.size());
      flags = new ArrayList<>(storage);
      flags.add("--work_dir=" + home.resolve("work" + instances.size()));
      flags.add("--admin_port=" + port);
      flags.add("--admin_advertise_port=" + relay.port());
      process = start(Version.OLD);
    }

    private ChildJvm start(Version version) throws IOException {
      name = "process" + ++processes;
      List<String> arguments = new ArrayList<>(List.of(version.name(), name));
      arguments.addAll(flags);
      return ChildJvm.start(
          CallingService.class, Duration.ofMinutes(15), List.of("-Xmx300m"), arguments);
    }

    void restart(Version version) throws IOException {
      process.close();
      process.drain().forEach(tally::hear);
      process = start(version);
    }

    void upgrade() throws Exception {
      ask("rest");
      ask("close");
      restart(Version.NEW);
    }

    String ask(String command) throws IOException, InterruptedException {
      process.send(command);
      String line = process.readLine();
      while (!line.startsWith("answer ")) {
        tally.hear(line);
        line = process.readLine();
      }
      return line.substring("answer ".length());
    }

    void listen() {
      process.drain().forEach(tally::hear);
      assertThat(process.isAlive()).as(process::errorText).isTrue();
    }

    List<String> usualCallers() {
      return callers().stream().filter(it -> !callersOfNewCode().contains(it)).toList();
    }

    List<String> callersOfNewCode() {
      return callers().subList(0, CallingService.CALLERS_OF_NEW_CODE);
    }

    private List<String> callers() {
      return IntStream.range(0, CALLERS).mapToObj(number -> name + "/" + number).toList();
    }
  }
}
