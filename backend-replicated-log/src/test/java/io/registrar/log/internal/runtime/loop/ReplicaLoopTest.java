package io.registrar.log.internal.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.internal.runtime.NoOpListener;
import io.registrar.log.internal.runtime.TestReplicas;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.internal.transport.NoPeers;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaStatus;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.FileDamage;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of a replica's store and of its callers around its start. */
@Timeout(120)
class ReplicaLoopTest {
  private static final MemberId SELF = new MemberId(1);

  @TempDir private Path root;

  @Test
  void aStoreThatCannotBeReadAnyMoreIsNoFaultOfTheProgram() throws Exception {
    try (ReplicaLoop loop = restore(TestReplicas.store(root, SELF))) {
      loop.start();
      TestReplicas.acquire(loop);
    }
    try (RecordStore store = TestReplicas.store(root, SELF)) {
      for (Path file : FileDamage.filesBelow(root.resolve("log-" + SELF).resolve("current"))) {
        Files.delete(file);
      }
      assertThatThrownBy(() -> restore(store)).isInstanceOf(IOException.class);
    }
  }

  @Test
  void aRequestThatWasWithdrawnInTimeIsForgotten() throws Exception {
    try (ReplicaLoop loop = restore(TestReplicas.store(root, SELF))) {
      WeakReference<PendingRequest> withdrawn = withdrawn(loop);
      loop.start();
      Deadline.after(Duration.ofNanos(TestReplicas.CALL))
          .await(
              "it is let go",
              () -> {
                System.gc();
                return withdrawn.get() == null;
              });
    }
  }

  @Test
  void aRequestThatWasWithdrawnInTimeNeverReachesTheReplica() throws Exception {
    try (ReplicaLoop loop = restore(TestReplicas.store(root, SELF))) {
      AtomicBoolean reached = new AtomicBoolean();
      loop.ask(
              request -> {
                reached.set(true);
                return new Input.Read(request);
              })
          .cancel();
      loop.start();
      TestReplicas.acquire(loop);
      assertThat(reached).isFalse();
    }
  }

  @Test
  void aRequestThatTheReplicaHasNotProposedYetIsGivenBack() throws Exception {
    try (ReplicaLoop loop = restore(TestReplicas.store(root, SELF))) {
      loop.start();
      loop.await(ReplicaStatus::votes, TestReplicas.CALL);
      // Cancelled during its own step, so before the sync that its ballot needs.
      CompletableFuture<PendingRequest> asked = new CompletableFuture<>();
      asked.complete(
          loop.ask(
              request -> {
                asked.join().cancel();
                return new Input.Acquire(request, Bytes.EMPTY, 0);
              }));
      ReplicaEvent end = asked.get().await(TestReplicas.CALL);
      assertThat(((ReplicaEvent.Settled) end).result())
          .isEqualTo(new RequestResult.Refused(RequestResult.Reason.WITHDRAWN));
      assertThat(TestReplicas.acquire(loop)).isOne();
    }
  }

  @Test
  void aRequestThatTheReplicaDoesNotGiveBackIsUnknown() throws Exception {
    try (ReplicaLoop loop = restore(TestReplicas.store(root, SELF))) {
      PendingRequest neverAnswered = loop.ask(request -> new Input.Resign());
      loop.start();
      TestReplicas.acquire(loop);
      neverAnswered.cancel();
      assertUnknown(neverAnswered.await(TestReplicas.CALL));
    }
  }

  @Test
  void aRequestWhoseWithdrawalIsInterruptedIsUnknown() throws Exception {
    PendingRequest request = new PendingRequests().begin(it -> Thread.currentThread().interrupt());
    request.claim();
    ReplicaEvent end = request.awaitOrCancel(0);
    assertThat(Thread.interrupted()).isTrue();
    assertUnknown(end);
  }

  private static void assertUnknown(ReplicaEvent end) {
    assertThat(((ReplicaEvent.Settled) end).result()).isEqualTo(new RequestResult.Unknown());
  }

  private static WeakReference<PendingRequest> withdrawn(ReplicaLoop loop) throws Exception {
    PendingRequest answer = loop.ask(Input.Read::new);
    ReplicaEvent end = answer.awaitOrCancel(0);
    assertThat(((ReplicaEvent.Settled) end).result())
        .isEqualTo(new RequestResult.Refused(RequestResult.Reason.WITHDRAWN));
    return new WeakReference<>(answer);
  }

  private static ReplicaLoop restore(RecordStore store) throws IOException {
    return ReplicaLoop.restore(
        TestReplicas.setup(SELF, List.of(SELF), store, new NoPeers()), new NoOpListener());
  }
}
