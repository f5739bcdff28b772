package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cluster.ElectingServer.Kind;
import io.registrar.release.BuiltRelease;
import io.registrar.release.Release;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.TcpProxy;
import io.registrar.tck.fault.internal.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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

  @TempDir private static Path built;
  @TempDir private Path work;
  private final List<MasterProcess> masters = new ArrayList<>();
  private ElectingServer server;

  @AfterEach
  void stop() throws Exception {
    for (MasterProcess master : masters) {
      master.program().kill();
    }
    if (server != null) {
      server.close();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "ZOOKEEPER"})
  @Tag("slow")
  void aKillIsNoticedLongBeforeTheLeaseEndsAndAPauseIsNot(Kind kind) throws Exception {
    MasterProcess leader = leader(kind, ON);
    MasterProcess standby = watcher();

    leader.program().signal("STOP");
    staysStandby(standby);
    leader.program().signal("CONT");
    leader.awaitWrite(BEFORE_THE_LEASE);
    assertThat(standby.program().text()).doesNotContain(DEPOSED, ELECTED);

    leader.program().kill();
    standby.awaitWrite(BEFORE_THE_LEASE);
  }

  @Tag("full")
  @Test
  void theSameHoldsOnMariaDb() throws Exception {
    aKillIsNoticedLongBeforeTheLeaseEndsAndAPauseIsNot(Kind.MARIADB);
  }

  @Tag("full")
  @ParameterizedTest
  @EnumSource
  void aRestartOfTheServerOrOfAProxyDeposesNobody(Kind kind) throws Exception {
    MasterProcess leader = leader(kind, ON);
    MasterProcess standby = watcher();

    server.proxy.partition();
    staysStandby(standby);
    server.proxy.heal();
    Deadline.after(STARTS_WITHIN).await("one leads", () -> leader.writes() || standby.writes());
    server.kill();
    server.resume();
    Deadline.after(STARTS_WITHIN).await("one leads", () -> leader.writes() || standby.writes());

    assertThat(leader.program().text() + standby.program().text()).doesNotContain(DEPOSED);
    if (kind != Kind.ZOOKEEPER) { // there a leader steps down whenever it loses its connection
      staysStandby(standby);
      assertThat(leader.program().text()).containsOnlyOnce(ELECTED);
    }
  }

  /** It needs a machine on which the leader gets a processor within the notice. */
  @Tag("full")
  @ParameterizedTest
  @EnumSource
  void aLeaderBehindAPathThatRefusesCallsItsDeposalOff(Kind kind) throws Exception {
    int port = FreePorts.next();
    MasterProcess leader;
    MasterProcess standby;
    try (TcpProxy path = TcpProxy.to(new InetSocketAddress("127.0.0.1", port))) {
      String both = "127.0.0.1:" + port + ",127.0.0.1:" + path.address().getPort();
      leader = leader(kind, "--crash_detection=" + both);
      standby = watcher();
      staysStandby(standby); // and both finish warming up
    }
    Deadline.after(BEFORE_THE_LEASE)
        .await(
            "the standby has decided",
            () ->
                List.of("the leader lives", DEPOSED).stream()
                    .anyMatch(standby.program().text()::contains));

    staysStandby(standby);
    leader.awaitWrite(BEFORE_THE_LEASE);
    // On ZooKeeper, the renewals must not have cost the standby its watch on the leader's node.
    leader.program().close();
    standby.awaitWrite(BEFORE_THE_LEASE);
  }

  @Tag("full")
  @ParameterizedTest
  @EnumSource
  void releaseOneTakesOverIsNeverDeposedAndKeepsTheRecord(Kind kind) throws Exception {
    BuiltRelease release = BuiltRelease.of(Release.V1_0_0, built);
    MasterProcess.Version old =
        flags -> release.command("reference-master", MasterProcess.MAIN, flags);
    MasterProcess first = leader(kind, ON);
    MasterProcess earlier = start(old);
    earlier.program().await(" at http://");
    MasterProcess watcher = watcher();

    // The watcher deposes, whoever then wins. A hand-over leaves the lead with 1.0.0.
    first.program().kill();
    Deadline.after(BEFORE_THE_LEASE).await("one leads", () -> earlier.writes() || watcher.writes());
    watcher.program().close();
    earlier.awaitWrite(BEFORE_THE_LEASE);

    // The record names a port that refuses now.
    MasterProcess later = start(MasterProcess::today, ON);
    later.program().await(" at http://");
    staysStandby(later);
    assertThat(later.program().text()).doesNotContain(WATCHES);
    assertThat(earlier.get("/records")).contains("\"registrar-crash-detection\":1");

    earlier.program().close();
    later.awaitWrite(BEFORE_THE_LEASE);
  }

  @Test
  void aPortInUseStopsTheStart() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      String address = "127.0.0.1:" + taken.getLocalPort();
      List<String> flags = List.of("--registry=in_memory", "--crash_detection=" + address);
      MasterProcess master = MasterProcess.start(MasterProcess::today, work, flags);
      masters.add(master);
      assertThat(master.program().awaitEnd()).isEqualTo(3);
      assertThat(master.program().text()).contains("--crash_detection", "listen at " + address);
    }
  }

  private MasterProcess leader(Kind kind, String... flags) throws Exception {
    server = kind.start(Files.createDirectory(work.resolve("server")));
    MasterProcess leader = start(MasterProcess::today, flags);
    leader.program().await(ELECTED);
    leader.awaitWrite(STARTS_WITHIN);
    return leader;
  }

  private MasterProcess watcher() throws IOException {
    MasterProcess standby = start(MasterProcess::today, ON);
    standby.program().await(WATCHES);
    return standby;
  }

  private MasterProcess start(MasterProcess.Version version, String... more) throws IOException {
    List<String> flags = new ArrayList<>(server.flags());
    flags.addAll(List.of(more));
    MasterProcess master = MasterProcess.start(version, work, flags);
    masters.add(master);
    return master;
  }

  private static void staysStandby(MasterProcess standby) {
    Deadline observed = Deadline.after(A_WHILE);
    Deadline.after(STARTS_WITHIN)
        .await(
            "a while has passed",
            () -> {
              assertThat(standby.program().text()).doesNotContain(DEPOSED, ELECTED);
              return observed.hasPassed();
            });
  }
}
