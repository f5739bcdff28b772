package io.registrar.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.Candidate;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rules 8.1 to 8.3, on one server. */
@Tag("slow")
class ElectionTest {
  private static final Candidate ANN = new Candidate("ann", "http://10.0.0.1:5050");
  private static final Candidate BOB = new Candidate("b:o/b", "");
  private static final Duration LONG = Registries.TIMEOUT;
  private static final Map<String, String> PATIENT = Map.of("zk_session_timeout", "20secs");

  private TestingServer server;
  private TcpProxy proxy;
  private Storage anns;
  private Storage bobs;

  @BeforeEach
  void start() throws Exception {
    server = new TestingServer();
    proxy = LostResponsesTest.proxyTo(server);
    anns = behindTheProxy(PATIENT);
    bobs = Registries.open("zk://" + server.getConnectString() + "/election", PATIENT);
  }

  private Storage behindTheProxy(Map<String, String> options) throws StorageException {
    return Registries.open("zk://127.0.0.1:" + proxy.address().getPort() + "/election", options);
  }

  /** For a test that waits for the session to expire. */
  private void shortenAnnsSession() throws StorageException {
    anns.close();
    anns = behindTheProxy(Map.of("zk_session_timeout", "4secs"));
  }

  @AfterEach
  void stop() throws Exception {
    anns.close();
    bobs.close();
    proxy.close();
    server.close();
  }

  private static CompletableFuture<Optional<Leadership>> campaign(Storage storage, Candidate who) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return storage.election().campaign(who, LONG);
          } catch (StorageException e) {
            throw new CompletionException(e);
          }
        });
  }

  @Test
  void oneLeadsAndTheOtherIsTold() throws Exception {
    checkRights(bobs);
    assertThat(bobs.election().leader(LONG)).isEmpty();

    Optional<Leadership> won = anns.election().campaign(ANN, LONG);

    assertThat(won).isPresent();
    assertThat(won.get().awaitEnd(Duration.ZERO)).isFalse();
    assertThat(bobs.election().campaign(BOB, Duration.ofMillis(300))).isEmpty();
    assertThat(bobs.election().leader(LONG)).contains(ANN);
  }

  @Test
  void theServersClockIsReadUnlessItIsThisMachines() throws Exception {
    assertThat(anns.clockElsewhere(LONG)).as("a server on this machine").isEmpty();
    Instant before = Instant.now().minusMillis(1);
    assertThat(((ZooKeeperStorage) anns).clock().read(Deadline.after(LONG)).orElseThrow())
        .isBetween(before, Instant.now());
    assertThat(anns.election().leader(LONG)).as("nobody stood for election").isEmpty();
  }

  @Test
  void aResignationHandsOver() throws Exception {
    Leadership anns = this.anns.election().campaign(ANN, LONG).orElseThrow();
    CompletableFuture<Optional<Leadership>> waiting = campaign(bobs, BOB);

    anns.resign();
    anns.resign();

    assertThat(anns.awaitEnd(Duration.ZERO)).isTrue();
    assertThat(waiting.get(LONG.toSeconds(), TimeUnit.SECONDS)).isPresent();
    assertThat(this.anns.election().leader(LONG)).contains(BOB);
  }

  @Test
  void aLeaderThatIsCutOffLearnsItAndIsReplaced() throws Exception {
    shortenAnnsSession();
    Leadership anns = this.anns.election().campaign(ANN, LONG).orElseThrow();
    CompletableFuture<Optional<Leadership>> waiting = campaign(bobs, BOB);

    proxy.partition();

    assertThat(anns.awaitEnd(LONG)).isTrue();
    assertThat(waiting.get(LONG.toSeconds(), TimeUnit.SECONDS)).isPresent();
    proxy.heal();
    assertThat(this.anns.election().leader(LONG)).contains(BOB);
  }

  /** The client's threads log before they report a lost connection, and a log may hang. */
  @Test
  void aLeaseEndsByTheClockWhileTheClientReportsNothing() throws Exception {
    shortenAnnsSession();
    Leadership won = anns.election().campaign(ANN, LONG).orElseThrow();
    EnsembleClient ensemble = ((ZooKeeperStorage) anns).ensemble();
    assertThat(won.awaitEnd(ensemble.sessionTimeout())).as("it is renewed").isFalse();
    CompletableFuture<Void> hangs = new CompletableFuture<>();
    CompletableFuture<Void> mayGoOn = new CompletableFuture<>();
    ensemble
        .handle()
        .orElseThrow()
        .sync(
            "/",
            (code, path, context) -> {
              hangs.complete(null);
              mayGoOn.join();
            },
            null);
    try {
      assertThat(hangs).succeedsWithin(LONG);
      proxy.partition();

      assertThat(bobs.election().campaign(BOB, LONG)).isPresent();
      assertThat(won.awaitEnd(Duration.ZERO)).isTrue();
    } finally {
      mayGoOn.complete(null);
      proxy.heal();
    }
  }

  @Test
  void aCandidacyWhoseReplyIsLostDoesNotBlockItsAuthor() throws Exception {
    checkRights(anns);
    proxy.hold(Direction.TO_CLIENT);
    assertThat(anns.election().campaign(ANN, Duration.ofMillis(300))).isEmpty();
    awaitLeader(bobs, Optional.of(ANN));

    proxy.cut();
    proxy.heal();

    assertThat(anns.election().campaign(ANN, LONG)).isPresent();
  }

  @Test
  void aStrayNodeIsDeletedWhenItsAuthorsCandidacyEnds() throws Exception {
    checkRights(anns);
    leaveStrayNodeOfAnn(anns);

    assertThat(anns.election().campaign(ANN, Duration.ofMillis(300))).isEmpty();

    assertThat(bobs.election().campaign(BOB, LONG)).isPresent();
  }

  @Test
  void aStrayNodeIsDeletedWhenItsAuthorReconnects() throws Exception {
    leaveStrayNodeOfAnn(anns);

    proxy.cut();

    assertThat(bobs.election().campaign(BOB, LONG)).isPresent();
  }

  @Test
  void theEndOfACandidacyLeavesTheNodeOfAnotherOnTheSameStorage() throws Exception {
    bobs.election().campaign(ANN, LONG).orElseThrow();

    assertThat(bobs.election().campaign(BOB, Duration.ofMillis(300))).isEmpty();

    assertThat(bobs.election().campaign(BOB, Duration.ofMillis(300))).isEmpty();
    assertThat(bobs.election().leader(LONG)).contains(ANN);
  }

  /** A storage's first campaign does that, and would fail if it were too brief for the answer. */
  private static void checkRights(Storage storage) throws Exception {
    storage.election().campaign(ANN, LONG).orElseThrow().resign();
    awaitLeader(storage, Optional.empty());
  }

  /** As Curator does when it repeats a creation whose reply was lost. */
  private void leaveStrayNodeOfAnn(Storage author) throws Exception {
    EnsembleClient ensemble = ((ZooKeeperStorage) author).ensemble();
    Op create =
        Op.create(
            "/election/registry/election/_c_stray-latch-",
            ("3:ann" + ANN.address()).getBytes(StandardCharsets.UTF_8),
            ensemble.connection().access().list(),
            CreateMode.EPHEMERAL_SEQUENTIAL);
    assertThat(ensemble.call(List.of(create), Deadline.after(LONG)).failure()).isEmpty();
    awaitLeader(bobs, Optional.of(ANN));
  }

  private static void awaitLeader(Storage storage, Optional<Candidate> leader) throws Exception {
    for (Deadline end = Deadline.after(LONG); !storage.election().leader(LONG).equals(leader); ) {
      assertThat(end.hasPassed()).as("waiting for the leader %s", leader).isFalse();
    }
  }

  @Test
  void closingTheStorageEndsWhatItWaitsForAndLeads() throws Exception {
    Leadership anns = this.anns.election().campaign(ANN, LONG).orElseThrow();
    CompletableFuture<Optional<Leadership>> waiting = campaign(bobs, BOB);
    assertThat(bobs.election().leader(LONG)).contains(ANN);

    bobs.close();

    assertThatThrownBy(() -> waiting.get(LONG.toSeconds() / 2, TimeUnit.SECONDS))
        .hasCauseInstanceOf(ClosedException.class);
    this.anns.close();
    assertThat(anns.awaitEnd(LONG)).isTrue();
    assertThatThrownBy(() -> this.anns.election().campaign(ANN, LONG))
        .isInstanceOf(ClosedException.class);
  }
}
