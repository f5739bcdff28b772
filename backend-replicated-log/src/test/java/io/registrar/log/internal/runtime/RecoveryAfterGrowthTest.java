package io.registrar.log.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.internal.runtime.loop.ReplicaLoop;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaStatus;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member that began alone, and has grown since, recovers a lost log as any other does. */
@Timeout(120)
class RecoveryAfterGrowthTest {
  private static final MemberId FIRST = new MemberId(1);
  private static final MemberId SECOND = new MemberId(2);
  private static final MemberId THIRD = new MemberId(3);
  private static final long CALL = TestReplicas.CALL;

  @TempDir private Path root;

  private final InMemoryLinks lines = new InMemoryLinks();

  @Tag("slow")
  @Test
  void recoversFromPeersAddedSinceItsStart() throws Exception {
    try (ReplicaLoop first = start(FIRST, FIRST);
        ReplicaLoop second = start(SECOND, FIRST, SECOND);
        ReplicaLoop third = start(THIRD, FIRST, SECOND, THIRD)) {
      TestReplicas.acquire(first);
      add(first, SECOND);
      add(first, THIRD);
      assertThat(third.await(ReplicaStatus::votes, CALL).votes()).isTrue();
      lines.cut(FIRST); // so that it is seen without its vote
      first.ask(unanswered -> new Input.Damaged());
      assertThat(first.await(status -> !status.votes(), CALL).votes()).isFalse();
      lines.mend(FIRST);
      TestReplicas.acquire(second);
      ReplicaStatus back = first.await(it -> it.votes() || it.hasEnded(), CALL);
      assertThat(back.stopped()).isEmpty();
      assertThat(back.votes()).isTrue();
      assertThat(first.metrics().recoveries()).isEqualTo(1);
    }
  }

  /** Asks until the learner has caught up. */
  private static void add(ReplicaLoop loop, MemberId member) throws Exception {
    Input.Change change = new Input.Change.Add(member);
    long began = System.nanoTime();
    ReplicaEvent end;
    do {
      assertThat(System.nanoTime() - began).as("time until a learner is let vote").isLessThan(CALL);
      end = loop.ask(request -> new Input.Reconfigure(request, change)).awaitOrCancel(CALL);
    } while (!(((ReplicaEvent.Settled) end).result() instanceof RequestResult.Taken));
  }

  private ReplicaLoop start(MemberId self, MemberId... members) throws Exception {
    return TestReplicas.start(
        TestReplicas.setup(self, List.of(members), TestReplicas.store(root, self), lines.at(self)),
        new NoOpListener());
  }
}
