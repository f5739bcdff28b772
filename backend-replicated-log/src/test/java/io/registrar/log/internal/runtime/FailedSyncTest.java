package io.registrar.log.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.internal.runtime.loop.ReplicaListener;
import io.registrar.log.internal.runtime.loop.ReplicaLoop;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.internal.transport.NoPeers;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaEndedException;
import io.registrar.log.replica.ReplicaStatus;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A sync or a write that fails ends the replica for good, and nothing else. */
@Timeout(120)
class FailedSyncTest {
  private static final MemberId SELF = new MemberId(1);
  private static final long CALL = TestReplicas.CALL;

  @TempDir private Path root;

  private final List<String> acknowledged = new ArrayList<>();

  @Test
  void afterAFailedSyncNothingIsAcknowledgedAndEveryCallSaysWhy() throws Exception {
    FailingDisk disk = new FailingDisk();
    try (RecordStore store = new WatchedStore(open(), disk);
        ReplicaLoop loop = start(store)) {
      long epoch = TestReplicas.acquire(loop);
      append(loop, epoch, 1);
      disk.failing = Failing.SYNC;
      mustNotBeAcknowledged(loop, epoch, 2);
      mustHaveEnded(loop, disk);
    }
    mustHoldWhatWasAcknowledged();
  }

  @Test
  void afterAFailedWriteNothingIsAcknowledgedAndEveryCallSaysWhy() throws Exception {
    FailingDisk disk = new FailingDisk();
    try (RecordStore store = new WatchedStore(open(), disk);
        ReplicaLoop loop = start(store)) {
      long epoch = TestReplicas.acquire(loop);
      append(loop, epoch, 1);
      disk.failing = Failing.WRITE;
      mustNotBeAcknowledged(loop, epoch, 2);
      mustHaveEnded(loop, disk);
    }
    mustHoldWhatWasAcknowledged();
  }

  @Test
  void theListenerHearsOfTheEndThoughMemoryIsShortAtFirst() throws Exception {
    CountDownLatch attempts = new CountDownLatch(2);
    ReplicaListener listener =
        new NoOpListener() {
          @Override
          public void ended() {
            attempts.countDown();
            if (attempts.getCount() > 0) {
              throw new OutOfMemoryError("Java heap space");
            }
          }
        };
    try (RecordStore store = open();
        ReplicaLoop loop =
            TestReplicas.start(
                TestReplicas.setup(SELF, List.of(SELF), store, new NoPeers()), listener)) {
      loop.queryBetweenSteps(
          () -> {
            throw new OutOfMemoryError("Java heap space");
          },
          0);
      assertThat(attempts.await(15, TimeUnit.SECONDS)).isTrue();
    }
  }

  @Test
  void aRefusedWriteHoldsNoMemory() throws Exception {
    try (RecordStore store = open();
        ReplicaLoop loop = start(store)) {
      List<WeakReference<Bytes>> refused = new CopyOnWriteArrayList<>();
      loop.queryBetweenSteps(
          () -> {
            refused.add(submit(loop)); // waits in the mailbox as the replica ends
            throw new IllegalStateException("a bug");
          },
          0);
      assertThat(loop.await(ReplicaStatus::hasEnded, CALL).hasEnded()).isTrue();
      loop.close();
      refused.add(submit(loop));
      for (int i = 0; i < 10 && refused.stream().anyMatch(it -> it.get() != null); i++) {
        System.gc();
      }
      assertThat(refused).hasSize(2).allMatch(it -> it.get() == null);
    }
  }

  private static WeakReference<Bytes> submit(ReplicaLoop loop) {
    Bytes payload = Bytes.of(new byte[1]);
    loop.ask(request -> new Input.Propose(request, new Content.Append(1, 0, 1, payload)));
    return new WeakReference<>(payload);
  }

  /** Checks that the replica stays stopped although the disk works again. */
  private void mustHaveEnded(ReplicaLoop loop, FailingDisk disk) throws Exception {
    disk.failing = Failing.NOTHING;
    long touched = disk.touched;
    ReplicaStatus status = loop.await(ReplicaStatus::hasEnded, CALL);
    assertThat(status.failure()).isInstanceOf(IOException.class).hasMessage("the disk fails");
    assertThat(status.votes()).isFalse();
    ReplicaEvent late = loop.ask(Input.Read::new).awaitOrCancel(CALL);
    assertThat(late)
        .isInstanceOfSatisfying(
            ReplicaEvent.Settled.class,
            settled ->
                assertThat(settled.result())
                    .as("certainly without effect: the replica never knew of it")
                    .isEqualTo(new RequestResult.Refused(RequestResult.Reason.WITHDRAWN)));
    assertThat(loop.campaign(0)).isEmpty();
    assertThat(disk.touched).as("the disk is left alone").isEqualTo(touched);
  }

  private void mustHoldWhatWasAcknowledged() throws Exception {
    try (RecordStore store = open();
        ReplicaLoop loop = start(store)) {
      long epoch = TestReplicas.acquire(loop);
      long version = loop.latest().base().orElseThrow().version();
      assertThat(acknowledged).containsExactly("1");
      assertThat(version).as("acknowledged, and at most the one in doubt").isBetween(1L, 2L);
      append(loop, epoch, version + 1);
    }
  }

  private void append(ReplicaLoop loop, long epoch, long version) throws Exception {
    assertThat(result(loop, epoch, version)).isInstanceOf(RequestResult.Taken.class);
    acknowledged.add(Long.toString(version));
  }

  /** A tick may have hit the disk failure before this request does. */
  private static void mustNotBeAcknowledged(ReplicaLoop loop, long epoch, long version) {
    try {
      assertThat(result(loop, epoch, version))
          .isEqualTo(new RequestResult.Refused(RequestResult.Reason.WITHDRAWN));
    } catch (ReplicaEndedException e) {
      assertThat(e)
          .hasMessageContaining("the log's store has failed: the disk fails")
          .hasMessageContaining("close the storage and open it again");
    }
  }

  private static RequestResult result(ReplicaLoop loop, long epoch, long version)
      throws ReplicaEndedException {
    return TestReplicas.append(loop, epoch, version, Bytes.of(new byte[] {(byte) version}));
  }

  private RecordStore open() throws IOException {
    return TestReplicas.store(root, SELF);
  }

  private static ReplicaLoop start(RecordStore store) throws IOException {
    return TestReplicas.start(
        TestReplicas.setup(SELF, List.of(SELF), store, new NoPeers()), new NoOpListener());
  }

  /** What fails from now on. */
  private enum Failing {
    NOTHING,
    WRITE,
    SYNC
  }

  private static final class FailingDisk implements WatchedStore.Watch {
    private volatile Failing failing = Failing.NOTHING;
    private volatile long touched;

    @Override
    public void appending(List<DurableRecord> records) throws IOException {
      touch(Failing.WRITE);
    }

    @Override
    public void syncing() throws IOException {
      touch(Failing.SYNC);
    }

    private void touch(Failing what) throws IOException {
      touched++;
      if (failing == what) {
        throw new IOException("the disk fails");
      }
    }
  }
}
