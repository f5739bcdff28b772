package io.registrar.log.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.internal.runtime.loop.ReplicaListener;
import io.registrar.log.internal.runtime.loop.ReplicaLoop;
import io.registrar.log.internal.runtime.loop.ReplicaSetup;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.internal.storage.SegmentSizes;
import io.registrar.log.internal.storage.SegmentedStore;
import io.registrar.log.internal.transport.PeerNetwork;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaEndedException;
import io.registrar.log.replica.ReplicaStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Random;
import java.util.TreeSet;

/** Replicas in this JVM, and what an application asks of them. */
public final class TestReplicas {
  public static final long CALL = Duration.ofSeconds(60).toNanos();

  private TestReplicas() {}

  /** The store of a member, in a directory of its own below this one. */
  public static SegmentedStore store(Path root, MemberId self) throws IOException {
    return SegmentedStore.open(root.resolve("log-" + self), self, SegmentSizes.DEFAULT);
  }

  /** What a member is made of that is told of these, itself included. */
  public static ReplicaSetup setup(
      MemberId self, Collection<MemberId> members, RecordStore store, PeerNetwork network) {
    return new ReplicaSetup(
        ReplicaConfig.of(self, new TreeSet<>(members)).withTiming(Pace.DEFAULT.timing()),
        Pace.DEFAULT.tick(),
        store,
        new NoMemory(),
        network,
        new Random(self.value())::nextLong);
  }

  public static ReplicaLoop start(ReplicaSetup setup, ReplicaListener listener) throws IOException {
    ReplicaLoop loop = ReplicaLoop.restore(setup, listener);
    loop.start();
    return loop;
  }

  /** Begins an epoch, as soon as the replica votes. */
  public static long acquire(ReplicaLoop loop) throws Exception {
    assertThat(loop.await(ReplicaStatus::votes, CALL).votes()).isTrue();
    Bytes owner = Bytes.of(new byte[] {1});
    ReplicaEvent end =
        loop.ask(request -> new Input.Acquire(request, owner, 0)).awaitOrCancel(CALL);
    return ((ReplicaEvent.Acquired) end).epoch();
  }

  /** Appends what makes this version, and answers how that ended. */
  public static RequestResult append(ReplicaLoop loop, long epoch, long version, Bytes payload)
      throws ReplicaEndedException {
    Content.Append entry = new Content.Append(epoch, version - 1, version, payload);
    ReplicaEvent end = loop.ask(request -> new Input.Propose(request, entry)).awaitOrCancel(CALL);
    return ((ReplicaEvent.Settled) end).result();
  }
}
