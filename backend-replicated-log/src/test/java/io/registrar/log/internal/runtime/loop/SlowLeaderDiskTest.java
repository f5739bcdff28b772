package io.registrar.log.internal.runtime.loop;

import static io.registrar.log.internal.runtime.TestReplicas.CALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.internal.runtime.InMemoryLinks;
import io.registrar.log.internal.runtime.NoMemory;
import io.registrar.log.internal.runtime.NoOpListener;
import io.registrar.log.internal.runtime.TestReplicas;
import io.registrar.log.internal.runtime.WatchedStore;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.internal.storage.SegmentSizes;
import io.registrar.log.internal.storage.SegmentedStore;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import io.registrar.log.paxos.Timing;
import io.registrar.log.replica.ReplicaStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three replicas on real stores with small segments, of which the leader's is made to hang. */
@Timeout(120)
class SlowLeaderDiskTest implements WatchedStore.Watch {
  private static final List<MemberId> ALL =
      List.of(new MemberId(1), new MemberId(2), new MemberId(3));

  /** So patient that a busy machine does not reach the limit in time on what is unsynced. */
  private static final Timing PATIENT = new Timing(4, 30, 10, 6, 6, 20, 4_000, 4_000);

  @TempDir private Path root;
  private final InMemoryLinks links = new InMemoryLinks();
  private final List<ReplicaLoop> members = new ArrayList<>();
  private final TreeMap<Long, Bytes> acknowledged = new TreeMap<>();
  private volatile CompletableFuture<Boolean> diskWorks = CompletableFuture.completedFuture(true);
  private ReplicaLoop leader;
  private long epoch;
  private long version;

  @BeforeEach
  void begin() throws Exception {
    for (MemberId member : ALL) {
      members.add(start(member));
    }
    leader = members.get(0);
    epoch = TestReplicas.acquire(leader);
    // This needs the leader's own vote, so its promise is synced too.
    links.cut(ALL.get(2));
    append(new Random(0));
    links.mend(ALL.get(2));
  }

  @AfterEach
  void end() {
    diskWorks.complete(true);
    members.forEach(ReplicaLoop::close);
  }

  /** The rule: whatever was acknowledged can be read at the leader, then and after a restart. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  @Tag("slow")
  void commitsReadsAndSnapshotsGoOnWhileTheDiskHangs(long seed) throws Exception {
    Random random = new Random(seed);
    for (int step = 0; step < 150; step++) {
      switch (random.nextInt(12)) {
        case 0 -> diskWorks.complete(true);
        case 1, 2 -> hang();
        case 3 -> snapshot();
        case 4 ->
            assertThat(leader.ask(Input.Read::new).awaitOrCancel(CALL))
                .isInstanceOf(ReplicaEvent.Readable.class);
        case 5 -> mustHoldWhatWasAcknowledged();
        default -> append(random);
      }
    }
    diskWorks.complete(true);
    leader.close();
    links.cut(ALL.get(0));
    leader = start(ALL.get(0));
    members.add(leader);
    assertThat(leader.metrics().recoveries()).isZero();
    mustHoldWhatWasAcknowledged();
  }

  @Test
  void theLeadersOwnVoteCountsOnlyOnceItIsSynced() throws Exception {
    hang();
    links.cut(ALL.get(2));
    Position voted = leader.latest().chosen().next();
    Content.Append entry = new Content.Append(epoch, version, version + 1, Bytes.EMPTY);
    PendingRequest commit = leader.ask(request -> new Input.Propose(request, entry));
    while (!hasSeen(
        ALL.get(1), voted)) { // a round trip to the replica, which the timeout interrupts
      assertThat(commit.isDone()).isFalse();
    }
    assertThat(commit.isDone()).isFalse();

    diskWorks.complete(true);
    assertThat(commit.awaitOrCancel(CALL))
        .isEqualTo(new ReplicaEvent.Settled(commit.request(), new RequestResult.Taken(voted)));
  }

  @Test
  void aSyncThatFailsInTheBackgroundEndsTheReplica() throws Exception {
    hang();
    append(new Random(1));
    diskWorks.complete(false);

    assertThat(leader.await(ReplicaStatus::hasEnded, CALL).failure())
        .isInstanceOf(IOException.class)
        .hasMessage("the disk fails");
  }

  private boolean hasSeen(MemberId member, Position position) throws InterruptedException {
    return leader.peers(CALL).orElseThrow().entrySet().stream()
        .anyMatch(it -> it.getKey().id().equals(member) && !position.isAfter(it.getValue()));
  }

  private void hang() {
    diskWorks = diskWorks.isDone() ? new CompletableFuture<>() : diskWorks;
  }

  private void append(Random random) throws Exception {
    byte[] payload = new byte[random.nextInt(3_000)];
    random.nextBytes(payload);
    RequestResult result = TestReplicas.append(leader, epoch, ++version, Bytes.of(payload));
    acknowledged.put(((RequestResult.Taken) result).position().value(), Bytes.of(payload));
  }

  private void snapshot() throws Exception {
    LogBase base = leader.latest().base().orElseThrow();
    for (Content.OfApplication content :
        List.of(
            new Content.Chunk(epoch, base.begin(), 0, Bytes.EMPTY),
            new Content.Cut(epoch, base, 1))) {
      ReplicaEvent end =
          leader.ask(request -> new Input.Propose(request, content)).awaitOrCancel(CALL);
      assertThat(((ReplicaEvent.Settled) end).result()).isInstanceOf(RequestResult.Taken.class);
    }
    acknowledged.headMap(base.begin().value()).clear();
  }

  private void mustHoldWhatWasAcknowledged() throws IOException {
    for (long from : acknowledged.keySet()) {
      List<Entry> read =
          leader.read(new Position(from), new Position(acknowledged.lastKey()), 5_000);
      assertThat(read).isNotEmpty();
      for (int i = 0; i < read.size(); i++) {
        assertThat(((Content.Append) read.get(i).content()).payload())
            .isEqualTo(acknowledged.get(from + i));
      }
    }
  }

  private ReplicaLoop start(MemberId self) throws IOException {
    RecordStore store =
        SegmentedStore.open(root.resolve("log-" + self), self, new SegmentSizes(16 << 10, 4 << 10));
    return TestReplicas.start(
        new ReplicaSetup(
            ReplicaConfig.of(self, new TreeSet<>(ALL)).withTiming(PATIENT),
            Pace.DEFAULT.tick(),
            self.equals(ALL.get(0)) ? new WatchedStore(store, this) : store,
            new NoMemory(),
            links.at(self),
            new Random(self.value() + 10L * members.size())::nextLong),
        new NoOpListener());
  }

  @Override
  public void appending(List<DurableRecord> records) throws IOException {
    syncing();
  }

  @Override
  public void syncing() throws IOException {
    if (!diskWorks.join()) {
      throw new IOException("the disk fails");
    }
  }
}
