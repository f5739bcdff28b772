package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.log.node.Pace;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class PeerClocksTest {
  private static final MemberId LEADER = new MemberId(1);

  @Test
  void theLeaderHearsTheClocksOfTheOthersAndTheyHearNone(@TempDir Path root) throws Exception {
    Pace pace = new Pace(Duration.ofSeconds(40), Duration.ofMillis(200));
    try (TestEnsemble ensemble = TestEnsemble.ofThree(root, pace)) {
      LogStorage leader = ensemble.member(1);
      assertThat(leader.clockElsewhere(TestEnsemble.CALL)).isEmpty();
      Instant before = Instant.now().minusMillis(1);
      Leadership won =
          leader
              .election()
              .campaign(new Candidate("one", "http://one"), TestEnsemble.CALL)
              .orElseThrow();
      Deadline.after(TestEnsemble.CALL).await("a clock was heard", () -> hasHeard(leader));
      assertThat(leader.clockElsewhere(TestEnsemble.CALL).orElseThrow())
          .isBetween(before, Instant.now().plusMillis(1));
      assertThat(ensemble.member(2).clockElsewhere(TestEnsemble.CALL)).isEmpty();
      won.resign();
    }
  }

  /** Until then a leader fails, since an empty answer would say that there is no second clock. */
  private static boolean hasHeard(LogStorage leader) {
    Throwable failure =
        catchThrowable(() -> leader.clockElsewhere(TestEnsemble.CALL).orElseThrow());
    if (failure != null) {
      assertThat(failure).isInstanceOf(UnavailableException.class);
    }
    return failure == null;
  }

  @Test
  void theEarliestClockCounts() {
    List<byte[]> sent = new ArrayList<>();
    PeerClocks leader = new PeerClocks(Clock.systemUTC(), (to, note) -> sent.add(note));
    for (int days : List.of(0, -30, 30)) {
      Clock its = Clock.offset(Clock.systemUTC(), Duration.ofDays(days));
      List<byte[]> answers = new ArrayList<>();
      new PeerClocks(its, (to, note) -> answers.add(note)).onNote(LEADER, herald());
      assertThat(answers).hasSize(1);
      Bytes answer = Bytes.of(answers.get(0));
      assertThat(LeaderAnnouncer.announcesLeader(answer)).isFalse();
      leader.onNote(new MemberId(40 + days), answer);
    }
    assertThat(Duration.between(leader.earliest().orElseThrow(), Instant.now()).toDays())
        .isBetween(29L, 30L);
    assertThat(sent).as("no answer to an answer").isEmpty();
  }

  /** What a leader tells, as it is sent. */
  private static Bytes herald() {
    List<byte[]> told = new ArrayList<>();
    Collection<MemberId> others = List.of(new MemberId(2));
    try (LeaderAnnouncer announcer =
        new LeaderAnnouncer(
            Duration.ofHours(1),
            Duration.ofHours(1),
            () -> others,
            (to, note) -> add(told, note))) {
      announcer.leads(new Candidate("one", "http://one"));
      Deadline.after(TestEnsemble.CALL).await("it was told", () -> first(told).isPresent());
    }
    return Bytes.of(first(told).orElseThrow());
  }

  private static void add(List<byte[]> told, byte[] note) {
    synchronized (told) {
      told.add(note);
    }
  }

  private static Optional<byte[]> first(List<byte[]> told) {
    synchronized (told) {
      return told.stream().findFirst();
    }
  }
}
