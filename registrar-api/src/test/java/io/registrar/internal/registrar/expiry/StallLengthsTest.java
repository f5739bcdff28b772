package io.registrar.internal.registrar.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.registrar.expiry.SimulatedClients.Stamped;
import io.registrar.record.RecordType;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Which stalls begin the grace anew, by the numbers in {@code docs/clocks.md}. The limit is a
 * quarter of the retention, which is 5 s here.
 */
class StallLengthsTest {
  private static final int KEPT = 20;
  private static final int GRACE = 100;
  private static final RecordType<Stamped> LEASES =
      SimulatedClients.expiring("lease", KEPT).withGrace(Duration.ofSeconds(GRACE));

  private final ScriptedTerm term = new ScriptedTerm(LEASES);

  @BeforeEach
  void leadBeyondTheFirstGrace() {
    term.lead(GRACE);
    term.put(LEASES, 1, Duration.ZERO);
  }

  @ParameterizedTest
  @CsvSource({"1, 4700, false", "1, 5300, true", "3, 4700, false"})
  void eachPauseIsJudgedByItself(int times, long millis, boolean counts) {
    for (int i = 0; i < times; i++) {
      term.time.freeze(millis);
      term.pass(200);
    }
    assertNewGrace(counts);
  }

  @ParameterizedTest
  @CsvSource({"1, 4700, false", "1, 5300, true", "3, 4700, false"})
  void eachBlockedOperationIsJudgedByItself(int times, long millis, boolean counts) {
    for (int i = 0; i < times; i++) {
      term.writer.block(millis);
      term.pass(millis + 200);
    }
    assertNewGrace(counts);
  }

  @ParameterizedTest
  @CsvSource({"2000, 0, false", "3000, 0, true", "4000, 7500, true", "4000, 10500, false"})
  void failuresAddUpAndThreeGoodSecondsTakeOneOff(long each, long between, boolean counts) {
    failFor(each);
    term.pass(between);
    failFor(each);
    assertNewGrace(counts);
  }

  @Test
  void theTimeFromTheLastFailureToTheNextCommitIsGoodTime() {
    for (int i = 0; i < 30; i++) {
      failOnce();
      term.pass(200);
      failOnce();
      term.pass(1_000);
      term.put(LEASES, 1, Duration.ZERO);
    }
    assertNewGrace(false);
  }

  @Test
  void aFailureLastsWhileNoWriteIsTried() {
    failOnce();
    term.pass(7_000);
    assertNewGrace(true);
  }

  @Test
  void theTimeBetweenTwoFailuresCountsOnce() {
    failOnce();
    term.pass(4_500);
    failFor(0);
    assertNewGrace(false);
  }

  @Test
  void theLeaderFindsOutByItselfThatWritesWorkAgain() {
    term.library.read(term.time.instant());
    term.lead(KEPT - 2);
    term.writer.failFor(30_000);
    failOnce();
    term.lead(30);
    assertNewGrace(true);
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "2, 32", "4, 64", "6, 96"})
  void aLongQueueKeepsALeaseForSixteenTimesTheWait(int wait, int extension) {
    for (int i = 0; i < 2 * wait; i++) {
      queueAgainAndAgain(500);
    }
    long renewed = term.time.now();

    term.secondsUntilARoundRemoves(LEASES);

    // The removal waits in that queue too, and so may the round before it.
    assertThat((int) (term.time.now() - renewed) / 1_000)
        .isBetween(KEPT + extension - 8, KEPT + extension + 3 * wait);
  }

  private void queueAgainAndAgain(long millis) {
    term.writer.submitIfRoom(term.writer.taking(millis)).thenRun(() -> queueAgainAndAgain(millis));
  }

  private void failFor(long millis) {
    failOnce();
    for (long passed = 0; passed < millis; passed += 500) {
      term.pass(500);
      failOnce();
    }
    term.pass(1);
    term.put(LEASES, 1, Duration.ZERO);
  }

  private void failOnce() {
    term.writer.refuseFor(1);
    assertThat(term.writer.submitIfRoom(edit -> true)).isCompletedExceptionally();
  }

  private void assertNewGrace(boolean expected) {
    assertThat(term.secondsUntilARoundRemoves(LEASES))
        .isBetween(expected ? GRACE - 2 : 1, (expected ? GRACE : KEPT) + 5);
  }
}
