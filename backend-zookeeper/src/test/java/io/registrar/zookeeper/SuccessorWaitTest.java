package io.registrar.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Progress;
import io.registrar.RegistryMove;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.LeaderElector;
import io.registrar.spi.Candidate;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.election.LastRenewal;
import io.registrar.zookeeper.internal.election.LatchLeadership;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Who waits for the last renewal of a lease, and who does not. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class SuccessorWaitTest {
  private static final Candidate ANN = new Candidate("ann", "");
  private static final Candidate BOB = new Candidate("bob", "");
  private static final String ELECTION = "/waits/registry/election";
  private static final Duration LONG = Registries.TIMEOUT;

  /** Whoever waits for such a session fails the test. */
  private static final Duration ENDLESS = Duration.ofMinutes(5);

  private TestingServer server;
  private TcpProxy proxy;
  private Storage bobs;
  private ZooKeeper nodes;

  @BeforeEach
  void start() throws Exception {
    Map<String, Object> limits =
        Map.of("minSessionTimeout", "1000", "maxSessionTimeout", "" + ENDLESS.toMillis());
    server = new TestingServer(new InstanceSpec(null, -1, -1, -1, true, -1, 500, -1, limits), true);
    proxy = LostResponsesTest.proxyTo(server);
    bobs = Registries.open("zk://" + server.getConnectString() + "/waits");
    nodes = ((ZooKeeperStorage) bobs).ensemble().handle().orElseThrow();
  }

  @AfterEach
  void stop() throws Exception {
    bobs.close();
    proxy.close();
    server.close();
  }

  @Test
  void aLeaseHasEndedBeforeTheNextBeginsHoweverEarlyItsNodeGoes() throws Exception {
    try (Storage anns = open(Duration.ofSeconds(3))) {
      Leadership first = anns.election().campaign(ANN, LONG).orElseThrow();
      nodes.delete(ELECTION + "/" + nodes.getChildren(ELECTION, false).get(0), -1);

      assertThat(bobs.election().campaign(BOB, LONG)).isPresent();
      assertThat(first.awaitEnd(Duration.ZERO)).isTrue();
    }
  }

  @Test
  void theWaitAfterACrashAddsUpOverShortCampaigns() throws Exception {
    Duration session = Duration.ofSeconds(2);
    nodes.setData(ELECTION, LastRenewal.newValue(session).getBytes(UTF_8), -1);
    long begun = System.nanoTime();

    while (bobs.election().campaign(BOB, session.dividedBy(3)).isEmpty()) {
      assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(LONG);
    }

    assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThanOrEqualTo(session);
  }

  @Test
  void nobodyWaitsAfterAnOrderlyEnd() throws Exception {
    try (Storage anns = open(ENDLESS)) {
      anns.election().campaign(ANN, LONG).orElseThrow().resign();
      bobs.election().campaign(BOB, LONG).orElseThrow().resign();
      assertThat(anns.election().campaign(ANN, LONG)).isPresent();
    }
    assertThat(bobs.election().campaign(BOB, LONG)).isPresent();
  }

  @Test
  void nobodyWaitsAfterACloseThatOvertakesAnotherThreadsResignation() throws Exception {
    Thread closer = Thread.currentThread();
    AtomicBoolean othersStall = new AtomicBoolean();
    CountDownLatch stalled = new CountDownLatch(1);
    CountDownLatch closed = new CountDownLatch(1);
    try (Storage anns = open(ENDLESS)) {
      EnsembleClient client =
          beforeEachCall(
              ((ZooKeeperStorage) anns).ensemble(),
              () -> {
                if (othersStall.get() && !Thread.currentThread().equals(closer)) {
                  stalled.countDown();
                  closed.await();
                }
              });
      LatchLeadership first =
          new LatchLeadership(
              client, ELECTION, "3:ann", new LastRenewal(client, ELECTION), it -> {});
      first.start();
      assertThat(first.awaitElection(io.registrar.spi.support.Deadline.after(LONG))).isTrue();
      othersStall.set(true);
      new Thread(first::resign).start();
      assertThat(stalled.await(LONG.toSeconds(), TimeUnit.SECONDS)).isTrue();

      first.resign();
    } finally {
      closed.countDown();
    }

    assertThat(nodes.getData(ELECTION, false, null)).isEmpty();
  }

  @Test
  void nobodyWaitsForALeaderThatWasDeposed() throws Exception {
    try (Storage anns = open(ENDLESS)) {
      Leadership first = anns.election().campaign(ANN, LONG).orElseThrow();
      String identity = anns.election().identify(first).orElseThrow();
      proxy.partition();

      assertThat(bobs.election().depose(identity, Duration.ZERO, LONG)).isTrue();
      assertThat(bobs.election().campaign(BOB, LONG)).isPresent();
      proxy.heal();
    }
  }

  @Test
  void nobodyWaitsForALeaseThatEndedWithAConnectionThatIsBack() throws Exception {
    try (Storage anns = open(ENDLESS)) {
      Leadership first = anns.election().campaign(ANN, LONG).orElseThrow();
      proxy.cut();

      assertThat(bobs.election().campaign(BOB, LONG)).isPresent();
      assertThat(first.whyLost()).isEmpty();
    }
  }

  @Test
  void aValueThatIsNoRenewalStopsNobody() throws Exception {
    String id = " " + UUID.randomUUID();
    for (String value :
        Arrays.asList(null, " ", "10.0.0.1", "999999", "-1" + id, "9".repeat(30) + id)) {
      nodes.setData(ELECTION, value == null ? null : value.getBytes(UTF_8), -1);
      Optional<Leadership> won = bobs.election().campaign(BOB, LONG);
      assertThat(won).as("after the value %s", value).isPresent();
      won.get().resign();
    }
  }

  @Test
  void aCandidateThatMayNotWriteTheParentIsTold() throws Exception {
    ACL noWrite = new ACL(ZooDefs.Perms.ALL & ~ZooDefs.Perms.WRITE, ZooDefs.Ids.ANYONE_ID_UNSAFE);
    nodes.setACL(ELECTION, Arrays.asList(noWrite), -1);

    assertThatThrownBy(() -> bobs.election().campaign(BOB, LONG))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining(ELECTION);
  }

  @Test
  void aLeaderBearsSlowAnswersAndNamesTheDisksWhenTheyStop(@TempDir Path work) throws Exception {
    Duration session = Duration.ofSeconds(8);
    try (LeaderElector elector =
        LeaderElector.on("zookeeper", work, () -> open(session))
            .patience(Duration.ZERO)
            .afterLostLead(AfterLostLead.EXIT)
            .start()) {
      elector.awaitLead(LONG);
      proxy.delay(Direction.TO_CLIENT, session.dividedBy(4));
      assertThatThrownBy(() -> elector.ended().get(session.toSeconds() * 3 / 2, TimeUnit.SECONDS))
          .isInstanceOf(TimeoutException.class);

      proxy.hold(Direction.TO_CLIENT);
      Deadline.after(LONG).await("the term ends", () -> elector.registrar().isEmpty());
      proxy.heal();

      assertThat(elector.ended().get(1, TimeUnit.MINUTES).explanation())
          .contains("renewals were too slow", "disks", "zk_session_timeout");
    }
  }

  @Test
  void aMoveWaitsForTheLeaseOfTheTargetsCrashedLeader(@TempDir Path work) throws Exception {
    Duration session = Duration.ofSeconds(11);
    nodes.setData(ELECTION, LastRenewal.newValue(session).getBytes(UTF_8), -1);
    String source = "zk://" + server.getConnectString() + "/source";
    try (LeaderElector elector =
        LeaderElector.on("zookeeper", work, () -> Registries.open(source)).start()) {
      elector.awaitLead(LONG);

      elector.move(() -> open(session), new RegistryMove.Place("zookeeper", ""), Progress.NONE);

      elector.awaitLead(LONG);
      assertThat(bobs.election().leader(LONG)).isPresent().isEqualTo(elector.leader());
    }
  }

  private static EnsembleClient beforeEachCall(EnsembleClient real, Executable before) {
    Object curator =
        Proxy.newProxyInstance(
            CuratorFramework.class.getClassLoader(),
            new Class<?>[] {CuratorFramework.class},
            (self, method, arguments) -> {
              before.execute();
              return method.invoke(real.curator(), arguments);
            });
    return new EnsembleClient((CuratorFramework) curator, real.connection());
  }

  private Storage open(Duration session) throws StorageException {
    return Registries.open(
        "zk://127.0.0.1:" + proxy.address().getPort() + "/waits",
        Map.of("zk_session_timeout", session.toSeconds() + "secs"));
  }
}
