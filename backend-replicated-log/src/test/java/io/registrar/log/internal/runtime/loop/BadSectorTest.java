package io.registrar.log.internal.runtime.loop;

import static io.registrar.log.internal.runtime.TestReplicas.CALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.internal.base.backend.EmptiedFile;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.internal.port.HeldEntries;
import io.registrar.log.internal.runtime.InMemoryLinks;
import io.registrar.log.internal.runtime.NoOpListener;
import io.registrar.log.internal.runtime.TestReplicas;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaStatus;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A directory in a segment's place acts as a bad sector: it opens, and each read of it fails. */
@Timeout(120)
class BadSectorTest {
  private static final Duration WAIT = Duration.ofNanos(CALL);

  @TempDir private Path root;
  private final List<ReplicaLoop> members = new ArrayList<>();
  private ReplicaLoop leader;
  private Path segment;
  private long position;
  private long seconds;

  @AfterEach
  void end() {
    members.forEach(ReplicaLoop::close);
  }

  @Test
  void aMemberWithPeersRecoversFromThem() throws Exception {
    start(3);
    spoil();
    failReads(2, IOException.class);
    assertThat(leader.metrics().damages()).isZero();

    failReads(1, IOException.class);
    Deadline.after(WAIT).await("it is set aside", () -> leader.metrics().recoveries() == 1);
    TestReplicas.acquire(members.get(1));
    Deadline.after(WAIT).await("it has fetched", () -> catchThrowable(this::read) == null);
  }

  @Test
  void anOnlyVoterStaysUpAndNamesTheSegment() throws Exception {
    start(1);
    spoil();
    failReads(3, IOException.class);
    assertThat(leader.reads().damagedFile()).contains(EmptiedFile.contentsOf(segment));
    assertThat(leader.metrics().recoveries()).isZero();
    assertThat(TestReplicas.acquire(leader)).isPositive();
  }

  @Test
  void errorsWithAGoodReadBetweenThemAreNoDamage() throws Exception {
    start(1);
    for (int i = 0; i < 3; i++) {
      spoil();
      failReads(2, IOException.class);
      Files.delete(segment.resolve("filler"));
      Files.delete(segment);
      Files.move(root.resolve("away"), segment);
      read();
    }
    assertThat(leader.metrics().damages()).isZero();
  }

  @Test
  void interruptsAndFailuresToOpenAreNoDamage() throws Exception {
    start(1);
    for (int i = 0; i < 2; i++, seconds += 30) {
      assertThat(failsIfInterrupted()).isTrue();
    }
    spoil();
    failReads(1, IOException.class);
    Files.move(segment, root.resolve("spoiled"));
    Files.createSymbolicLink(segment, segment);
    failReads(5, FileSystemException.class);
    assertThat(leader.metrics().damages()).isZero();
  }

  private void start(int size) throws Exception {
    InMemoryLinks links = new InMemoryLinks();
    List<MemberId> all = IntStream.rangeClosed(1, size).mapToObj(MemberId::new).toList();
    for (MemberId self : all) {
      members.add(
          TestReplicas.start(
              TestReplicas.setup(self, all, TestReplicas.store(root, self), links.at(self)),
              new NoOpListener()));
    }
    leader = members.get(0);
    for (ReplicaLoop each : members) {
      assertThat(each.await(ReplicaStatus::votes, CALL).votes()).isTrue();
    }
    RequestResult result =
        TestReplicas.append(leader, TestReplicas.acquire(leader), 1, Bytes.EMPTY);
    position = ((RequestResult.Taken) result).position().value();
    try (Stream<Path> files = Files.list(root.resolve("log-" + all.get(0)).resolve("current"))) {
      segment = files.filter(it -> it.toString().contains("segment-")).findAny().orElseThrow();
    }
    // Until the entry is written, it is read from memory, which an interrupt does not fail.
    Deadline.after(WAIT).await("it is written", this::failsIfInterrupted);
  }

  private boolean failsIfInterrupted() {
    Thread.currentThread().interrupt();
    Throwable failure = catchThrowable(this::read);
    return Thread.interrupted() && failure instanceof ClosedByInterruptException;
  }

  private void spoil() throws IOException {
    Files.move(segment, root.resolve("away"));
    // An empty directory has no size on some file systems, and then nothing would be read.
    Files.createFile(Files.createDirectory(segment).resolve("filler"));
  }

  /** Reads 30 s apart, and lets the replica's thread act on each failure. */
  private void failReads(int count, Class<? extends IOException> kind) throws Exception {
    for (int i = 0; i < count; i++, seconds += 30) {
      assertThatThrownBy(this::read).isInstanceOf(kind).hasMessageContaining("segment-");
      assertThat(leader.queryBetweenSteps(() -> true, CALL)).isPresent();
    }
  }

  private void read() throws IOException {
    try (HeldEntries held = leader.reads().hold(() -> TimeUnit.SECONDS.toNanos(seconds))) {
      assertThat(held.payloads(position, position)).containsExactly(Bytes.EMPTY);
    }
  }
}
