package io.registrar.log.internal.runtime.loop;

import static io.registrar.log.internal.runtime.TestReplicas.CALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.internal.runtime.InMemoryLinks;
import io.registrar.log.internal.runtime.NoOpListener;
import io.registrar.log.internal.runtime.TestReplicas;
import io.registrar.log.internal.runtime.WatchedStore;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A lease ends by the clock, whatever the threads of its holder wait for. */
@Timeout(120)
class LeaseByTheClockTest implements WatchedStore.Watch {
  private static final List<MemberId> ALL =
      List.of(new MemberId(1), new MemberId(2), new MemberId(3));

  @TempDir private Path root;
  private final InMemoryLinks links = new InMemoryLinks();
  private final List<ReplicaLoop> members = new ArrayList<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final CountDownLatch told = new CountDownLatch(1);
  private volatile boolean diskHangs;

  @AfterEach
  void end() {
    released.complete(null);
    members.forEach(ReplicaLoop::close);
  }

  @Test
  void aLeaderWhoseThreadsAreBlockedHasNoLeaseOnceAnotherIsElected() throws Exception {
    ReplicaLoop leader = startAll();
    RequestId lease = leader.campaign(CALL).orElseThrow();

    leader.queryBetweenSteps(released::join, 0);
    members.get(1).campaign(CALL).orElseThrow();

    assertThat(leader.leaseNanosLeft(lease)).isZero();
  }

  @Test
  @Tag("slow")
  void aLeaderWhoseDiskHangsIsToldThatItsLeaseHasEnded() throws Exception {
    ReplicaLoop leader = startAll();
    leader.campaign(CALL).orElseThrow();
    long epoch = TestReplicas.acquire(leader);
    // This needs the leader's own vote, so all that it has written before is synced.
    links.cut(ALL.get(2));
    TestReplicas.append(leader, epoch, 1, Bytes.EMPTY);
    links.mend(ALL.get(2));
    diskHangs = true;

    assertThat(TestReplicas.append(leader, epoch, 2, Bytes.EMPTY))
        .isInstanceOf(RequestResult.Taken.class);

    assertThat(told.await(CALL, TimeUnit.NANOSECONDS)).isTrue();
    assertThat(members.get(1).campaign(CALL)).isPresent();
  }

  @Test
  void aLeaseThatWasSeenToEndIsNotRenewed() {
    LeaseClock clock = new LeaseClock();
    clock.runsUntil(7, OptionalLong.of(100));
    assertThat(clock.runsUntil(7, OptionalLong.of(200))).isTrue();
    assertThat(clock.nanosLeft(7, 150)).isEqualTo(50);
    assertThat(clock.nanosLeft(7, 200)).isZero();

    assertThat(clock.runsUntil(7, OptionalLong.of(300))).isFalse();

    assertThat(clock.nanosLeft(7, 210)).isZero();
    assertThat(clock.runsUntil(8, OptionalLong.of(300))).isTrue();
    assertThat(clock.nanosLeft(8, 210)).isEqualTo(90);
    assertThat(clock.nanosLeft(7, 210)).isZero();
  }

  private ReplicaLoop startAll() throws Exception {
    for (MemberId self : ALL) {
      boolean first = members.isEmpty();
      var store = TestReplicas.store(root, self);
      members.add(
          TestReplicas.start(
              TestReplicas.setup(
                  self, ALL, first ? new WatchedStore(store, this) : store, links.at(self)),
              first ? new Holder() : new NoOpListener()));
    }
    for (ReplicaLoop member : members) {
      assertThat(member.await(ReplicaStatus::votes, CALL).votes()).isTrue();
    }
    return members.get(0);
  }

  @Override
  public void appending(List<DurableRecord> records) {
    // Only syncs hang.
  }

  @Override
  public void syncing() {
    if (diskHangs) {
      released.join();
    }
  }

  private final class Holder extends NoOpListener {
    @Override
    public void onDelivery(ReplicaEvent delivery) {
      if (delivery instanceof ReplicaEvent.LeaseEnded) {
        told.countDown();
      }
    }
  }
}
