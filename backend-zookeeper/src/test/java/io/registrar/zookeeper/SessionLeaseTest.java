package io.registrar.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.SteeredClient.Kind;
import io.registrar.zookeeper.SteeredClient.Request;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.election.LastRenewal;
import io.registrar.zookeeper.internal.election.LatchLeadership;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each step of the argument for one holder that {@code SessionLease} gives. */
@Timeout(300)
@Tag("slow")
class SessionLeaseTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration ENDLESS = Duration.ofHours(1);
  private static final Duration BRIEF = Duration.ofMillis(200);

  private static TestingServer server;
  private static ZooKeeperStorage storage;
  private static ZooKeeper nodes;

  private final List<SteeredClient> clients = new ArrayList<>();
  private String election;

  @BeforeAll
  static void start() throws Exception {
    Map<String, Object> limits = Map.of("maxSessionTimeout", "60000");
    server = new TestingServer(new InstanceSpec(null, -1, -1, -1, true, -1, 500, -1, limits), true);
    storage =
        (ZooKeeperStorage)
            Registries.open(
                "zk://" + server.getConnectString() + "/leases",
                Map.of("zk_session_timeout", "60secs"));
    nodes = storage.ensemble().handle().orElseThrow();
  }

  @AfterAll
  static void stop() throws IOException {
    storage.close();
    server.close();
  }

  @BeforeEach
  void newElection() throws Exception {
    election =
        nodes.create(
            "/election", new byte[0], nodes.getACL("/", null), CreateMode.PERSISTENT_SEQUENTIAL);
  }

  @AfterEach
  void closeClients() {
    clients.forEach(SteeredClient::close);
  }

  /**
   * The first renewal is the grant. By the 13th, the standby has waited for longer than a lease.
   * Its own lease decides whether it has read the renewals all along, or only at first.
   */
  @ParameterizedTest
  @CsvSource({"1, PT1H", "13, PT1H", "13, PT0.2S"})
  void aLeaseWhoseLastAnswerIsLateEndsBeforeTheStandbyWrites(int late, Duration standbys)
      throws Exception {
    // A slow machine can cost the leader its lease before the late answer, which shows nothing.
    for (Duration lease = Duration.ofMillis(600);
        !usesLateAnswer(late, lease, standbys);
        lease = lease.multipliedBy(2)) {
      assertThat(lease)
          .as("the longest lease that was lost too soon")
          .isLessThan(LONG.dividedBy(4));
      newElection();
    }
  }

  private boolean usesLateAnswer(int late, Duration lease, Duration standbys) throws Exception {
    SteeredClient ann = client(lease);
    SteeredClient bob = client(standbys);
    AtomicInteger renewals = new AtomicInteger();
    CompletableFuture<Deadline> lastLease = new CompletableFuture<>();
    CompletableFuture<Runnable> answer = new CompletableFuture<>();
    ann.hold(Kind.WITHDRAWAL);
    ann.hold(Kind.CLEARING);
    ann.on(
        Kind.RENEWAL,
        request -> {
          int number = renewals.incrementAndGet();
          if (number < late) {
            request.send();
          } else if (number == late) {
            lastLease.complete(Deadline.after(lease));
            request.send(answer::complete);
          }
        });
    LatchLeadership old = ann.stand();
    String node = awaitNode();
    campaign(old);
    CompletableFuture<Boolean> hadEnded = new CompletableFuture<>();
    CompletableFuture<Boolean> hadWaited = new CompletableFuture<>();
    bob.on(
        Kind.RENEWAL,
        request -> {
          hadEnded.complete(old.hasEnded());
          hadWaited.complete(lastLease.isDone() && lastLease.join().hasPassed());
        });
    campaign(bob.stand());
    while (!answer.isDone()) {
      if (old.awaitEnd(lease.dividedBy(100))) {
        return false;
      }
    }

    expire(node);
    old.awaitEnd(lastLease.get().left().minus(lease.dividedBy(2)));
    answer.get().run();
    boolean used = !old.hasEnded();
    boolean endedInTime = old.awaitEnd(lastLease.get().left().minus(lease.dividedBy(10)));

    assertThat(hadEnded).succeedsWithin(LONG).as("the old lease had ended").isEqualTo(true);
    assertThat(hadWaited.get()).as("the standby had waited a whole lease").isTrue();
    assertThat(endedInTime).as("ended nine tenths of a lease after the request").isTrue();
    return used;
  }

  @Test
  void renewalsGoOnAfterAnError() throws Exception {
    SteeredClient ann = client(LONG.dividedBy(6));
    AtomicInteger renewals = new AtomicInteger();
    CompletableFuture<Object> again = new CompletableFuture<>();
    lead(ann);
    ann.on(
        Kind.RENEWAL,
        request -> {
          if (renewals.incrementAndGet() == 1) {
            throw new OutOfMemoryError("as the test asks");
          }
          again.complete(true);
          request.send();
        });
    assertThat(again).succeedsWithin(LONG.dividedBy(3));
  }

  @Test
  void nobodyLeadsBeforeARenewalHasSucceeded() throws Exception {
    SteeredClient ann = client(ENDLESS);
    CompletableFuture<Request> grant = ann.hold(Kind.RENEWAL);
    LatchLeadership candidacy = ann.stand();
    Future<Boolean> won = campaign(candidacy);
    assertThat(grant).succeedsWithin(LONG);

    expire(awaitNode());
    grant.get().send();
    ann.drain();

    assertThat(value()).as("a renewal without a node").isEmpty();
    assertThatThrownBy(() -> won.get(BRIEF.toMillis(), TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    candidacy.resign();
    assertThat(won.get()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"READ", "RENEWAL"})
  void aCampaignThatGetsNoAnswerLoses(Kind unanswered) throws Exception {
    SteeredClient ann = client(ENDLESS);
    ann.hold(unanswered);
    LatchLeadership candidacy = ann.stand();
    awaitNode();

    assertThat(candidacy.awaitElection(Deadline.after(BRIEF))).isFalse();
  }

  @Test
  void aLeaseEndsByTheClockWhileItsThreadHangs() throws Exception {
    SteeredClient ann = client(BRIEF);
    CompletableFuture<Request> renewal = new CompletableFuture<>();
    CompletableFuture<Boolean> mayGoOn = new CompletableFuture<>();
    ann.on(
        Kind.RENEWAL,
        request -> {
          renewal.complete(request);
          mayGoOn.join();
        });
    LatchLeadership candidacy = ann.stand();
    campaign(candidacy);
    try {
      assertThat(renewal).succeedsWithin(LONG);
      Deadline wait = Deadline.after(LONG);
      assertThat(candidacy.awaitEnd(LONG)).isTrue();
      assertThat(wait.hasPassed()).as("the waiter slept through the end").isFalse();
    } finally {
      mayGoOn.complete(true);
    }
  }

  @Test
  void eachRenewalRestartsTheWholeWaitFromTheAnswerThatShowsIt() throws Exception {
    SteeredClient bob = client(BRIEF);
    String value = LastRenewal.newValue(ENDLESS);
    for (int renewal = 0; renewal < 2; renewal++) {
      CompletableFuture<Request> read = bob.hold(Kind.READ);
      FutureTask<Deadline> wait = new FutureTask<>(() -> bob.last.read(Deadline.after(LONG)));
      Daemons.start("standby", wait);
      assertThat(read).succeedsWithin(LONG);
      write(value);
      Deadline lease = Deadline.after(ENDLESS);

      read.get().send();

      assertThat(wait.get().left()).isGreaterThanOrEqualTo(lease.left());
    }
  }

  @Test
  void aCandidateThatGivesUpLeavesTheRenewalThatItWaitedFor() throws Exception {
    SteeredClient bob = client(ENDLESS);
    lead(bob).resign();
    bob.drain();
    String anothers = write(LastRenewal.newValue(ENDLESS));
    LatchLeadership candidacy = bob.stand();
    awaitNode();

    assertThat(candidacy.awaitElection(Deadline.after(BRIEF))).isFalse();
    candidacy.resign();
    bob.drain();

    assertThat(value()).isEqualTo(anothers);
  }

  @Test
  void aLeaseEndsBeforeItIsWithdrawn() throws Exception {
    SteeredClient ann = client(ENDLESS);
    LatchLeadership won = lead(ann);
    assertThat(ann.last.read(Deadline.after(LONG)).hasPassed()).as("its own, in use").isFalse();
    CompletableFuture<Boolean> hadEnded = new CompletableFuture<>();
    ann.on(Kind.WITHDRAWAL, request -> hadEnded.complete(won.hasEnded()));

    won.resign();

    assertThat(hadEnded).succeedsWithin(LONG).isEqualTo(true);
  }

  @Test
  void aLateResignationLeavesTheSuccessorsRenewal() throws Exception {
    SteeredClient ann = client(ENDLESS);
    LatchLeadership won = lead(ann);
    expire(awaitNode());
    List<CompletableFuture<Request>> late =
        List.of(ann.hold(Kind.WITHDRAWAL), ann.hold(Kind.CLEARING));
    won.resign();
    late.forEach(request -> assertThat(request).succeedsWithin(LONG));
    String successors = write(LastRenewal.newValue(ENDLESS));

    late.forEach(request -> request.join().send());
    ann.drain();

    assertThat(value()).isEqualTo(successors);
  }

  private SteeredClient client(Duration lease) {
    clients.add(new SteeredClient(storage.ensemble().connection(), election, lease));
    return clients.get(clients.size() - 1);
  }

  private static LatchLeadership lead(SteeredClient client) throws Exception {
    LatchLeadership candidacy = client.stand();
    assertThat(campaign(candidacy).get()).isTrue();
    return candidacy;
  }

  private static Future<Boolean> campaign(LatchLeadership candidacy) {
    FutureTask<Boolean> won = new FutureTask<>(() -> candidacy.awaitElection(Deadline.after(LONG)));
    Daemons.start("campaign", won);
    return won;
  }

  private String awaitNode() throws Exception {
    for (Deadline end = Deadline.after(LONG); !end.hasPassed(); ) {
      List<String> children = nodes.getChildren(election, false);
      if (!children.isEmpty()) {
        return election + "/" + children.get(0);
      }
    }
    throw new AssertionError("no candidate has come within " + LONG);
  }

  /** As the servers do when they expire a session. Its client may have deleted the node already. */
  private static void expire(String node) throws NoAnswerException {
    storage.ensemble().call(List.of(Op.delete(node, -1)), Deadline.after(LONG));
  }

  private String write(String value) throws Exception {
    nodes.setData(election, value.getBytes(UTF_8), -1);
    return value;
  }

  private String value() throws Exception {
    return new String(nodes.getData(election, false, null), UTF_8);
  }
}
