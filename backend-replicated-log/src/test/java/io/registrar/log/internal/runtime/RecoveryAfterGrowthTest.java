package io.registrar.log.internal.runtime;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.internal.runtime.loop.ReplicaLoop;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member that began alone, and has grown since, recovers a damaged log as any other does. */
@Timeout(120)
class RecoveryAfterGrowthTest {
  private static final MemberId FIRST = new MemberId(1);
  private static final MemberId SECOND = new MemberId(2);
  private static final MemberId THIRD = new MemberId(3);
  private static final long CALL = TestReplicas.CALL;
  private static final String PAYLOAD = "this will be altered";

  @TempDir private Path root;

  private final InMemoryLinks lines = new InMemoryLinks();

  @Tag("slow")
  @Test
  void recoversFromPeersAddedSinceItsStart() throws Exception {
    try (ReplicaLoop first = start(FIRST, FIRST);
        ReplicaLoop second = start(SECOND, FIRST, SECOND);
        ReplicaLoop third = start(THIRD, FIRST, SECOND, THIRD)) {
      long epoch = TestReplicas.acquire(first);
      add(first, SECOND);
      add(first, THIRD);
      assertThat(third.await(ReplicaStatus::votes, CALL).votes()).isTrue();
      lines.cut(THIRD);
      assertThat(TestReplicas.append(first, epoch, 1, Bytes.of(PAYLOAD.getBytes(US_ASCII))))
          .isInstanceOf(RequestResult.Taken.class);
      alter(root.resolve("log-" + FIRST));
      lines.cut(SECOND); // or the third might fetch from it, and nobody would read the damage
      lines.mend(THIRD);
      assertThat(first.await(status -> !status.votes(), CALL).votes()).isFalse();
      lines.mend(SECOND);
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

  /** Changes a byte of the entry, wherever it lies. */
  private static void alter(Path log) throws IOException {
    try (Stream<Path> files = Files.walk(log)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        int at = text.indexOf(PAYLOAD);
        if (at >= 0) {
          try (var channel = Files.newByteChannel(file, StandardOpenOption.WRITE)) {
            channel.position(at).write(java.nio.ByteBuffer.wrap(new byte[] {'T'}));
            return;
          }
        }
      }
    }
    throw new AssertionError("the entry is in no file of " + log);
  }

  private ReplicaLoop start(MemberId self, MemberId... members) throws Exception {
    return TestReplicas.start(
        TestReplicas.setup(self, List.of(members), TestReplicas.store(root, self), lines.at(self)),
        new NoOpListener());
  }
}
