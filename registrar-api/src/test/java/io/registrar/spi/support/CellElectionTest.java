package io.registrar.spi.support;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.Candidate;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Leadership;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the simulation leaves out: threads, hung calls and closing. */
@Timeout(60)
class CellElectionTest {
  private static final Candidate A = new Candidate("a", "http://a");
  private static final Candidate B = new Candidate("b", "http://b");
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration NEVER = Duration.ofHours(1);
  private static final Duration BRIEF = Duration.ofMillis(50);

  private final AtomicReference<String> content = new AtomicReference<>("");
  private final CompletableFuture<Boolean> hung = new CompletableFuture<>();
  private final CompletableFuture<Boolean> healed = new CompletableFuture<>();
  private final List<CellElection> elections = new ArrayList<>();

  private void hang() {
    hung.complete(true);
    healed.join();
  }

  private CellElection open(MemoryCell cell, Duration lease) {
    elections.add(new CellElection(cell, "memory", lease));
    return elections.get(elections.size() - 1);
  }

  @AfterEach
  void noThreadOutlivesItsElection() {
    healed.complete(true);
    elections.forEach(CellElection::close);
    assertThat(Thread.getAllStackTraces().keySet())
        .filteredOn(thread -> thread.getName().startsWith("registrar-cell-"))
        .allMatch(thread -> Uninterruptibly.join(Deadline.after(Duration.ofSeconds(5)), thread));
  }

  @Test
  void aHungBidEndsTheCampaignInTimeAndTheNextOneCollectsIt() throws Exception {
    MemoryCell cell = new MemoryCell(content);
    cell.afterWrite = this::hang;
    CellElection election = open(cell, NEVER);
    while (!hung.isDone()) {
      assertThatThrownBy(() -> election.campaign(A, BRIEF))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("at memory within");
    }
    assertThat(election.campaign(A, LONG)).isPresent();
  }

  @Test
  void anInterruptedThreadResignsAtOnceAndKeepsItsFlag() throws Exception {
    Leadership first = open(new MemoryCell(content), NEVER).campaign(A, LONG).orElseThrow();
    Thread.currentThread().interrupt();
    first.resign();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(open(new MemoryCell(content), NEVER).campaign(B, LONG)).isPresent();
  }

  /** The command asks once, and refuses to migrate a registry that has a leader. */
  @Test
  void aNewWatcherWaitsOutADeadHoldersLease() throws Exception {
    Deadline lease = Deadline.after(Duration.ofMillis(200));
    leaveNote(lease.length());
    assertThat(open(new MemoryCell(content), NEVER).leader(LONG)).isEmpty();
    assertThat(lease.hasPassed()).isTrue();
  }

  @Test
  void aNewWatcherThatRunsOutOfTimeNamesTheHolder() throws Exception {
    leaveNote(NEVER);
    assertThat(open(new MemoryCell(content), Duration.ofMillis(100)).leader(Duration.ofSeconds(1)))
        .contains(A);
  }

  @Test
  void aWatcherThatSawTheNoteArriveDoesNotWait() throws Exception {
    CellElection watcher = open(new MemoryCell(content), NEVER);
    assertThat(watcher.leader(LONG)).isEmpty();
    leaveNote(NEVER);
    assertThat(watcher.leader(NEVER)).contains(A);
  }

  private void leaveNote(Duration lease) {
    CellNote note = new CellNote(new UUID(1, 1), 1, lease, Optional.of(A));
    content.set(HexFormat.of().formatHex(CellNoteCodec.encode(note)));
  }

  @Test
  void closingResignsAndFailsLaterCalls() throws Exception {
    CellElection election = open(new MemoryCell(content), NEVER);
    Leadership first = election.campaign(A, LONG).orElseThrow();
    election.close();
    assertThat(first.awaitEnd(ZERO)).isTrue();
    first.resign();
    assertThatThrownBy(() -> election.campaign(A, LONG)).isInstanceOf(ClosedException.class);
    assertThatThrownBy(() -> election.leader(LONG)).isInstanceOf(ClosedException.class);
    assertThat(open(new MemoryCell(content), NEVER).leader(LONG)).isEmpty();
  }

  @Test
  void closingEndsAHungCampaignAndWithdrawsItsBid() throws Exception {
    MemoryCell cell = new MemoryCell(content);
    cell.afterWrite = this::hang;
    CellElection election = open(cell, NEVER);
    FutureTask<?> campaign = new FutureTask<>(() -> election.campaign(A, NEVER));
    new Thread(campaign, "campaign").start();
    hung.get();
    cell.afterWrite = () -> {};
    election.close();
    assertThatThrownBy(campaign::get).hasCauseInstanceOf(ClosedException.class);
    assertThat(open(new MemoryCell(content), NEVER).leader(LONG)).isEmpty();
  }
}
