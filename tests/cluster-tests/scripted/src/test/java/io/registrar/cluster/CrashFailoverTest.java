package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cluster.ElectingServer.Kind;
import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.process.Cluster;
import io.registrar.fixture.process.Command;
import io.registrar.fixture.process.Ports;
import io.registrar.server.fleet.ChildMaster;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.TcpProxy;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reference masters with crash detection, on real servers: only a leader's death ends its lead. */
class CrashFailoverTest {
  private static final String ON = "--crash_detection=127.0.0.1:0";
  private static final String WATCHES = "watching the leader at";
  private static final String DEPOSED = "the leader's port at";
  private static final String ELECTED = "was elected";
  private static final Duration STARTS_WITHIN = Duration.ofMinutes(2);

  /** A lease has at least two thirds of its length left. */
  private static final Duration BEFORE_THE_LEASE = ElectingServer.LEASE.dividedBy(3);

  /** Several times what a deposal takes. */
  private static final Duration A_WHILE = Duration.ofMillis(1_500);

  @TempDir private Path work;
  private final Cluster<ChildMaster> masters = new Cluster<>(STARTS_WITHIN);
  private final Ports ports = new Ports();
  private ElectingServer server;

  @AfterEach
  void stop() throws Exception {
    masters.close();
    if (server != null) {
      server.close();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "ZOOKEEPER"})
  @Tag("slow")
  void aKillIsNoticedLongBeforeTheLeaseEndsAndAPauseIsNot(Kind kind) throws Exception {
    ChildMaster leader = leader(kind, ON);
    ChildMaster standby = watcher();

    leader.pause();
    staysStandby(standby);
    leader.resume();
    awaitWrite(leader, BEFORE_THE_LEASE);
    assertThat(standby.text()).doesNotContain(DEPOSED, ELECTED);

    leader.kill();
    awaitWrite(standby, BEFORE_THE_LEASE);
  }

  @Tag("long")
  @Test
  void theSameHoldsOnMariaDb() throws Exception {
    aKillIsNoticedLongBeforeTheLeaseEndsAndAPauseIsNot(Kind.MARIADB);
  }

  @Tag("long")
  @ParameterizedTest
  @EnumSource
  void aRestartOfTheServerOrOfAProxyDeposesNobody(Kind kind) throws Exception {
    ChildMaster leader = leader(kind, ON);
    ChildMaster standby = watcher();

    server.proxy.partition();
    staysStandby(standby);
    server.proxy.heal();
    masters.await("one leads", () -> writes(leader) || writes(standby));
    server.kill();
    server.resume();
    masters.await("one leads", () -> writes(leader) || writes(standby));

    assertThat(leader.text() + standby.text()).doesNotContain(DEPOSED);
    if (kind != Kind.ZOOKEEPER) { // there a leader steps down whenever it loses its connection
      staysStandby(standby);
      assertThat(leader.text()).containsOnlyOnce(ELECTED);
    }
  }

  /** It needs a machine on which the leader gets a processor within the notice. */
  @Tag("long")
  @ParameterizedTest
  @EnumSource
  void aLeaderBehindAPathThatRefusesCallsItsDeposalOff(Kind kind) throws Exception {
    int port = FreePorts.next();
    ChildMaster leader;
    ChildMaster standby;
    try (TcpProxy path = TcpProxy.to(new InetSocketAddress("127.0.0.1", port))) {
      String both = "127.0.0.1:" + port + ",127.0.0.1:" + path.address().getPort();
      leader = leader(kind, "--crash_detection=" + both);
      standby = watcher();
      staysStandby(standby); // and both finish warming up
    }
    Deadline.after(BEFORE_THE_LEASE)
        .await(
            "the standby has decided",
            () -> List.of("the leader lives", DEPOSED).stream().anyMatch(standby.text()::contains));

    staysStandby(standby);
    awaitWrite(leader, BEFORE_THE_LEASE);
    // On ZooKeeper, the renewals must not have cost the standby its watch on the leader's node.
    leader.shutDown();
    awaitWrite(standby, BEFORE_THE_LEASE);
  }

  @Test
  @Tag("slow")
  void aPortInUseStopsTheStart() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      String address = "127.0.0.1:" + taken.getLocalPort();
      ChildMaster master = start("--registry=in_memory", "--crash_detection=" + address);
      assertThat(master.awaitExit()).isEqualTo(3);
      assertThat(master.text()).contains("--crash_detection", "listen at " + address);
    }
  }

  private ChildMaster leader(Kind kind, String... flags) throws Exception {
    server = kind.start(Files.createDirectory(work.resolve("server")));
    ChildMaster leader = start(flags);
    leader.await(ELECTED);
    awaitWrite(leader, STARTS_WITHIN);
    return leader;
  }

  private ChildMaster watcher() {
    ChildMaster standby = start(ON);
    standby.await(WATCHES);
    return standby;
  }

  private ChildMaster start(String... more) {
    int id = masters.members().size() + 1;
    List<String> flags = new ArrayList<>(server == null ? List.of() : server.flags());
    flags.addAll(List.of(more));
    flags.add("--port=" + ports.of(id));
    flags.add("--work_dir=" + work.resolve("master" + id));
    flags.add("--after_lost_lead=standby");
    Command command =
        ChildMaster.command(flags, ChildMaster.SMALL_HEAP).patience(Duration.ofMinutes(3));
    return masters.start(id, () -> new ChildMaster(command));
  }

  private void awaitWrite(ChildMaster master, Duration within) {
    Deadline.after(within).await(url(master, "/") + " takes a write", () -> writes(master));
  }

  /** Whether it has acknowledged a new agent itself. */
  private boolean writes(ChildMaster master) {
    try {
      URI agent = url(master, "/agents/" + UUID.randomUUID());
      HttpURLConnection request = (HttpURLConnection) agent.toURL().openConnection();
      request.setInstanceFollowRedirects(false);
      request.setReadTimeout(30_000);
      request.setRequestMethod("PUT");
      request.setRequestProperty("Content-Type", "application/json");
      request.setDoOutput(true);
      request
          .getOutputStream()
          .write("{\"hostname\":\"h\",\"port\":1}".getBytes(StandardCharsets.UTF_8));
      return request.getResponseCode() == 201;
    } catch (IOException notListeningYet) {
      return false;
    }
  }

  private URI url(ChildMaster master, String path) {
    return ports.url(masters.idOf(master)).resolve(path);
  }

  private static void staysStandby(ChildMaster standby) {
    Deadline observed = Deadline.after(A_WHILE);
    Deadline.after(STARTS_WITHIN)
        .await(
            "a while has passed",
            () -> {
              assertThat(standby.text()).doesNotContain(DEPOSED, ELECTED);
              return observed.hasPassed();
            });
  }
}
