package io.registrar.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.zookeeper.Quorum;
import io.registrar.spi.Batch;
import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.Deadline;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rule 8.1 for a candidate at a follower, which answers reads long after it is cut off. */
@Tag("slow")
class QuorumLeaseTest {
  private static final Candidate NEAR = new Candidate("near", "");
  private static final Candidate FAR = new Candidate("far", "");
  private static final Duration LONG = Registries.TIMEOUT;

  /** The longest that the servers grant. */
  private static final Duration SESSION = Duration.ofSeconds(10);

  @AutoClose private static Quorum quorum;
  private static int leader;
  private static int follower;
  private static TcpProxy link;

  @BeforeAll
  static void start() throws Exception {
    quorum = Quorum.start(240);
    leader = quorum.leader();
    follower = quorum.otherThan(leader);
    link = quorum.link(follower, leader);
  }

  @Test
  void aLeaderAtACutOffFollowerEndsBeforeAnotherLeads() throws Exception {
    try (Storage near = open(follower, "/cut", SESSION.dividedBy(2));
        Storage far = open(leader, "/cut", SESSION)) {
      Leadership won = near.election().campaign(NEAR, LONG).orElseThrow();
      link.hold(Direction.TO_SERVER);
      link.hold(Direction.TO_CLIENT);
      try {
        assertThat(far.election().campaign(FAR, LONG)).isPresent();

        assertThat(won.awaitEnd(Duration.ZERO)).as("the first lease has ended").isTrue();
      } finally {
        link.heal();
      }
    }
  }

  /** The follower learns that its candidate is next, but cannot keep the candidate's session. */
  @Test
  void nobodyWinsAtAFollowerThatIsNotHeard() throws Exception {
    try (Storage near = open(follower, "/unheard", SESSION);
        Storage far = open(leader, "/unheard", SESSION)) {
      Leadership first = far.election().campaign(FAR, LONG).orElseThrow();
      FutureTask<Optional<Leadership>> waiting =
          new FutureTask<>(() -> near.election().campaign(NEAR, SESSION.dividedBy(2)));
      new Thread(waiting).start();
      awaitTwoCandidates(near, "/unheard/registry/election");
      link.hold(Direction.TO_SERVER);
      try {
        first.resign();

        assertThat(waiting.get()).isEmpty();
      } finally {
        link.heal();
      }
    }
  }

  @Test
  void aBusyLeaderOutlastsASlowQuorumAndASilence() throws Exception {
    try (Storage near = open(follower, "/busy", SESSION)) {
      Leadership won = near.election().campaign(NEAR, LONG).orElseThrow();
      StorageSession session = Registries.lead(near);
      Batch large = Registries.many("a", 8, new byte[50_000]).build();
      try {
        // The delay applies to each 16 KiB, so renewals wait half a second behind each commit.
        link.delay(Direction.TO_CLIENT, Duration.ofMillis(20));
        for (Deadline busy = Deadline.after(SESSION); !busy.hasPassed(); ) {
          session.commit(large, LONG);
        }
        link.heal();
        link.hold(Direction.TO_SERVER);
        assertThat(won.awaitEnd(SESSION.dividedBy(4))).as("ended in the silence").isFalse();
      } finally {
        link.heal();
      }

      assertThat(won.awaitEnd(SESSION.dividedBy(2))).as("ended after the silence").isFalse();
    }
  }

  private static Storage open(int server, String path, Duration session) throws Exception {
    return Registries.open(
        "zk://" + quorum.address(server) + path,
        Map.of("zk_session_timeout", session.toSeconds() + "secs"));
  }

  private static void awaitTwoCandidates(Storage storage, String election) throws Exception {
    EnsembleClient ensemble = ((ZooKeeperStorage) storage).ensemble();
    Deadline end = Deadline.after(LONG);
    OpResult listing;
    do {
      assertThat(end.hasPassed()).as("waiting for two candidates").isFalse();
      listing = ensemble.call(List.of(Op.getChildren(election)), end).results().get(0);
    } while (((OpResult.GetChildrenResult) listing).getChildren().size() < 2);
  }
}
