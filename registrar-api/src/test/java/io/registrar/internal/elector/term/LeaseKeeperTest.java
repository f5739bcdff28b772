package io.registrar.internal.elector.term;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.memory.SharedMemory;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lease that runs out is won again on a busy machine, and given up on a quiet one. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LeaseKeeperTest {
  private static final Duration MOST = Duration.ofSeconds(5);
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final Candidate SELF = new Candidate("m1", "");

  private final SharedMemory memory = new SharedMemory();

  @Test
  void aLeaseThatCannotBeWatchedEndsWithTheCause() {
    Leadership broken =
        new Leadership() {
          @Override
          public boolean awaitEnd(Duration timeout) {
            throw new NoClassDefFoundError("a class of the driver");
          }

          @Override
          public void resign() {
            // It holds nothing.
          }
        };
    LeaseKeeper lease = new LeaseKeeper(broken, within -> Optional.empty(), MOST, after(0));
    lease.startMonitoring();
    assertThat(lease.explained()).succeedsWithin(LONG).asString().contains("a class of the driver");
  }

  @Test
  void timeToRegainGrowsWithDelaysUpToABound() {
    assertThat(timeToRegain(0)).isZero();
    assertThat(timeToRegain(40)).isEqualTo(Duration.ofMillis(400));
    assertThat(timeToRegain(900)).isEqualTo(MOST);
    assertThat(timeToRegain(20_000)).as("it was stopped").isZero();
    PauseDetector fading = new PauseDetector(0);
    fading.woken(nanos(140));
    for (int quiet = 1; quiet < 1_000; quiet++) {
      fading.woken(nanos(140 + 100 * quiet));
    }
    assertThat(fading.timeToRegain(MOST, nanos(100_040))).isLessThan(Duration.ofMillis(1));
  }

  @Test
  void pausedProcessGetsNoTimeToRegain() {
    assertThat(new PauseDetector(0).timeToRegain(MOST, nanos(20_000))).isZero();
  }

  @Test
  void onABusyMachineItIsWonAgainBeforeAnybodyElseLeads() throws Exception {
    CountDownLatch returned = new CountDownLatch(1);
    LeaseKeeper lease = hold(after(90));
    lease.onRegained(returned::countDown);
    lease.startMonitoring();
    memory.letLeaseRunOut();
    assertThat(returned.await(30, TimeUnit.SECONDS)).isTrue();
    assertThat(election().leader(MOST)).contains(SELF);
    assertThat(lease.lost()).isNotDone();
    lease.resign();
    lease.lost().get(30, TimeUnit.SECONDS);
    assertThat(election().leader(MOST)).isEmpty();
  }

  @Test
  void aRegainedLeaseEndsTheTermIfAnotherHasLedMeanwhile() throws Exception {
    try (BareTerm bare = new BareTerm()) {
      bare.fence();
      LeaseKeeper lease = hold(after(400));
      Term term = bare.termWith(Optional.of(lease));
      term.startMonitoring();
      lease.startMonitoring();
      memory.letLeaseRunOut();

      assertThat(term.ending.over).succeedsWithin(LONG);
      lease.resign();
    }
  }

  @Test
  void aTermEndsWithItsLeaseThoughNobodyHasFencedIt() throws Exception {
    try (BareTerm bare = new BareTerm()) {
      LeaseKeeper lease = hold(after(20_000));
      Term term = bare.termWith(Optional.of(lease));
      term.startMonitoring();
      memory.letLeaseRunOut();
      lease.startMonitoring();
      assertThat(term.ending.over).succeedsWithin(LONG).isEqualTo(EndReason.LEASE_LOST);
    }
  }

  @Test
  void aLeaseThatIsRegainedAfterItsTermIsGivenBack() throws Exception {
    Election election = election();
    var own = new CompletableFuture<LeaseKeeper>();
    LeaseKeeper.Campaign overtaken =
        within -> {
          own.join().resign();
          return election.campaign(SELF, within);
        };
    own.complete(
        new LeaseKeeper(election.campaign(SELF, MOST).orElseThrow(), overtaken, MOST, after(400)));
    own.join().startMonitoring();
    memory.letLeaseRunOut();

    assertThat(own.join().lost()).succeedsWithin(LONG);
    assertThat(election.campaign(new Candidate("m2", ""), LONG)).isPresent();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void neitherAReleasedLeaseNorThatOfASuspendedProcessIsSoughtAgain(boolean released)
      throws Exception {
    var sought = new CompletableFuture<Boolean>();
    LeaseKeeper.Campaign campaign =
        within -> {
          sought.complete(true);
          return Optional.empty();
        };
    Leadership won = election().campaign(SELF, MOST).orElseThrow();
    var lease = new LeaseKeeper(won, campaign, MOST, after(released ? 90 : 20_000));
    if (released) {
      lease.resign();
    } else {
      memory.letLeaseRunOut();
    }
    lease.startMonitoring();
    assertThat(lease.lost()).succeedsWithin(LONG);
    assertThat(sought).isNotDone();
  }

  @Test
  void leaseHeldByAnotherIsLost() throws Exception {
    LeaseKeeper lease = hold(after(10));
    memory.depose();
    election().campaign(new Candidate("m2", ""), MOST).orElseThrow();
    lease.startMonitoring();
    lease.lost().get(30, TimeUnit.SECONDS);
    assertThat(election().leader(MOST)).contains(new Candidate("m2", ""));
  }

  @Test
  void aCampaignThatHangsDoesNotProlongTheLeaseAndGivesBackWhatItWins() throws Exception {
    Election election = election();
    CompletableFuture<Leadership> late = new CompletableFuture<>();
    LeaseKeeper lease =
        new LeaseKeeper(
            election.campaign(SELF, MOST).orElseThrow(),
            within -> Optional.of(late.join()),
            MOST,
            after(10));
    lease.startMonitoring();
    memory.letLeaseRunOut();
    assertThat(lease.lost()).succeedsWithin(LONG);

    Leadership won = election.campaign(SELF, MOST).orElseThrow();
    late.complete(won);
    assertThat(won.awaitEnd(LONG)).isTrue();
  }

  @Test
  void aConfirmationThatHangsDoesNotHideTheNextEnd() throws Exception {
    Election election = election();
    Queue<Leadership> wins = new ConcurrentLinkedQueue<>();
    Leadership first = election.campaign(SELF, MOST).orElseThrow();
    first.resign();
    wins.add(election.campaign(SELF, MOST).orElseThrow());
    LeaseKeeper lease =
        new LeaseKeeper(first, within -> Optional.ofNullable(wins.poll()), MOST, after(400));
    CompletableFuture<Void> confirming = new CompletableFuture<>();
    CompletableFuture<Void> confirmed = new CompletableFuture<>();
    lease.onRegained(
        () -> {
          confirming.complete(null);
          confirmed.join();
        });
    lease.startMonitoring();
    assertThat(confirming).succeedsWithin(LONG);

    memory.letLeaseRunOut();
    assertThat(lease.lost()).succeedsWithin(LONG);
    confirmed.complete(null);
  }

  private LeaseKeeper hold(PauseDetector pauseDetector) throws Exception {
    Election election = election();
    return new LeaseKeeper(
        election.campaign(SELF, MOST).orElseThrow(),
        within -> election.campaign(SELF, within),
        MOST,
        pauseDetector);
  }

  private Election election() throws Exception {
    return memory.open().election();
  }

  private static Duration timeToRegain(long lateMillis) {
    PauseDetector pauseDetector = new PauseDetector(0);
    pauseDetector.woken(nanos(100 + lateMillis));
    return pauseDetector.timeToRegain(MOST, nanos(100 + lateMillis));
  }

  private static long nanos(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /** Returns a detector that has just measured a pause of this length. */
  private static PauseDetector after(long lateMillis) {
    long now = System.nanoTime();
    PauseDetector pauseDetector = new PauseDetector(now - nanos(100 + lateMillis));
    pauseDetector.woken(now);
    return pauseDetector;
  }
}
