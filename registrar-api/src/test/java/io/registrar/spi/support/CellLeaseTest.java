package io.registrar.spi.support;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The argument for one holder on the real clock, which the simulation replaces with its own. */
@Timeout(300)
@Tag("slow")
class CellLeaseTest {
  private static final Candidate A = new Candidate("a", "http://a");
  private static final Candidate B = new Candidate("b", "http://b");
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration NEVER = Duration.ofHours(1);
  private static final Duration BRIEF = Duration.ofMillis(100);

  private final AtomicReference<String> content = new AtomicReference<>("");
  private final MemoryCell cell = new MemoryCell(content);
  private final CellCalls calls = new CellCalls("memory");

  @AfterEach
  void stop() {
    assertThat(calls.close(Deadline.after(LONG))).isTrue();
  }

  /** The first write is the bid. By the fifth, the standby has waited for longer than a lease. */
  @ParameterizedTest
  @ValueSource(ints = {1, 5})
  void aLeaseWhoseLastAnswerIsLateEndsBeforeTheStandbyWins(int late) throws Exception {
    // A slow machine can cost the leader its lease before the late answer, which shows nothing.
    for (Duration lease = BRIEF.multipliedBy(5);
        !usesLateAnswer(late, lease);
        lease = lease.multipliedBy(2)) {
      assertThat(lease)
          .as("the longest lease that was lost too soon")
          .isLessThan(LONG.dividedBy(4));
    }
  }

  private static boolean usesLateAnswer(int late, Duration lease) throws Exception {
    AtomicReference<String> shared = new AtomicReference<>("");
    MemoryCell far = new MemoryCell(shared);
    AtomicInteger writes = new AtomicInteger();
    CompletableFuture<Deadline> due = new CompletableFuture<>();
    CompletableFuture<Boolean> healed = new CompletableFuture<>();
    far.afterWrite =
        () -> {
          if (writes.incrementAndGet() == late) {
            far.beforeRead = healed::join;
            due.complete(Deadline.after(lease.multipliedBy(9).dividedBy(10)));
            Uninterruptibly.sleep(lease.dividedBy(6));
          }
        };
    try (CellElection leader = new CellElection(far, "memory", lease);
        CellElection rival = new CellElection(new MemoryCell(shared), "memory", NEVER)) {
      try {
        Leadership old = leader.campaign(A, LONG).orElseThrow();
        FutureTask<Boolean> standby =
            new FutureTask<>(() -> rival.campaign(B, LONG).isPresent() && old.awaitEnd(ZERO));
        new Thread(standby, "standby").start();
        boolean ended = false;
        while (!due.isDone() && !ended) {
          ended = old.awaitEnd(lease.dividedBy(20));
        }
        Deadline end = due.getNow(Deadline.after(ZERO));
        // Without the answer, the lease would end a third sooner.
        boolean used = !old.awaitEnd(end.left().minus(lease.dividedBy(4)));
        // A write that was given up lets the next begin, which may earn a later end.
        boolean endedInTime = old.awaitEnd(end.left()) || writes.get() > late;

        assertThat(standby.get()).as("the old lease had ended when the standby won").isTrue();
        assertThat(endedInTime).as("ended nine tenths of a lease after the request").isTrue();
        return used;
      } catch (UnavailableException tooBusyForSoShortALease) {
        return false;
      } finally {
        healed.complete(true);
      }
    }
  }

  @Test
  void theWaitBeginsWithTheAnswerThatShowsANote() throws Exception {
    cell.beforeRead =
        () -> {
          Uninterruptibly.sleep(BRIEF);
          leaveNote(NEVER);
        };
    CellProtocol standby = bid(new CellProtocolRunner(cell, "memory", BRIEF)).read();

    long aLeaseAfterTheRequest = standby.seen().until() + NEVER.toNanos();
    CellProtocol later =
        standby.saw(standby.seen().note(), aLeaseAfterTheRequest, aLeaseAfterTheRequest);

    assertThat(later.bid(B, aLeaseAfterTheRequest).write()).isEmpty();
  }

  @Test
  void aBidThatIsOvertakenLoses() throws Exception {
    CellProtocolRunner seat = new CellProtocolRunner(cell, "memory", NEVER);
    cell.afterRead = () -> leaveNote(NEVER);

    assertThat(bid(seat).triedToWrite()).isTrue();
    assertThat(seat.win(B)).isEmpty();
  }

  @Test
  void aBidThatIsAnsweredAfterItsLeaseLoses() throws Exception {
    CellProtocolRunner seat = new CellProtocolRunner(cell, "memory", BRIEF);
    cell.afterWrite = () -> Uninterruptibly.sleep(BRIEF);

    assertThat(bid(seat).wrote()).isTrue();
    assertThat(seat.win(B)).isEmpty();
  }

  @Test
  void aBidWinsOneTermForItsOwnCandidate() throws Exception {
    CellProtocolRunner seat = new CellProtocolRunner(cell, "memory", NEVER);
    bid(seat);

    assertThat(seat.win(A)).as("another candidate").isEmpty();
    long term = seat.win(B).orElseThrow();
    assertThat(seat.win(A)).as("during the term").isEmpty();
    seat.resign(term);
    assertThat(seat.win(B)).as("after the term").isEmpty();
  }

  @Test
  void aLeaseEndsBeforeItIsReleased() throws Exception {
    try (CellElection election = new CellElection(cell, "memory", NEVER)) {
      for (Consumer<Leadership> end :
          List.<Consumer<Leadership>>of(Leadership::resign, any -> election.close())) {
        Leadership won = election.campaign(A, LONG).orElseThrow();
        FutureTask<Boolean> hadEnded = new FutureTask<>(() -> won.awaitEnd(ZERO));
        cell.afterWrite = hadEnded;

        end.accept(won);

        assertThat(hadEnded).succeedsWithin(LONG).isEqualTo(true);
      }
    }
  }

  private CellProtocolRunner.Round bid(CellProtocolRunner seat) throws StorageException {
    return seat.round(calls, LONG, Deadline.after(LONG), (state, now) -> state.bid(B, now));
  }

  private void leaveNote(Duration lease) {
    CellNote note = new CellNote(new UUID(1, 1), 1, lease, Optional.of(A));
    content.set(HexFormat.of().formatHex(CellNoteCodec.encode(note)));
  }
}
