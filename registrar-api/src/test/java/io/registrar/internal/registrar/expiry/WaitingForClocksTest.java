package io.registrar.internal.registrar.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.registrar.expiry.Overdue.Why;
import io.registrar.internal.registrar.expiry.SimulatedClients.Stamped;
import io.registrar.record.RecordType;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How long a record waits for its clocks, and which reason the operator gets, in virtual time. */
class WaitingForClocksTest {
  private static final int KEPT = 20;
  private static final RecordType<Stamped> JOBS = SimulatedClients.expiring("job", KEPT);

  private final ScriptedTerm term = new ScriptedTerm(JOBS);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theRetentionOfAStampInTheFutureBeginsWhenItIsReached(boolean secondClock) {
    if (secondClock) {
      term.library.read(term.time.instant());
    }
    term.lead(50);
    term.put(JOBS, 1, Duration.ofSeconds(40));

    assertThat(term.secondsUntilARoundRemoves(JOBS)).isBetween(40 + KEPT - 1, 40 + KEPT + 5);
  }

  @Test
  void anOnlyClockThatLeapsPastAStampInTheFutureDoesNotShortenItsWait() {
    term.put(JOBS, 1, Duration.ofSeconds(60));
    term.lead(1);
    term.wall.step(Duration.ofDays(1));

    term.lead(70);

    assertThat(term.library.overdue()).map(Overdue::why).containsExactly(Why.NO_SECOND_CLOCK);
    assertThat(term.secondsUntilARoundRemoves(JOBS)).isBetween(60 + KEPT - 72, 60 + KEPT - 66);
  }

  @Test
  void aSecondClockThatAgreesWithTheLeapEndsThatWait() {
    term.put(JOBS, 1, Duration.ofHours(1));
    term.lead(1);
    term.wall.step(Duration.ofDays(1));
    term.library.read(term.wall.instant());

    assertThat(term.secondsUntilARoundRemoves(JOBS)).isLessThanOrEqualTo(KEPT + 5);
  }

  @Test
  void aClockThatLeapsAwayFromTheSecondIsNamedAndRemovesNothingEarly() {
    term.library.read(term.time.instant());
    term.lead(2 * KEPT); // The stamps from before the reading are in doubt.
    term.put(JOBS, 1, Duration.ZERO);
    term.wall.step(Duration.ofDays(1));

    term.lead(KEPT - 1);

    assertThat(term.library.overdue()).map(Overdue::why).containsExactly(Why.CLOCKS_DISAGREE);
    assertThat(term.secondsUntilARoundRemoves(JOBS)).isLessThanOrEqualTo(5);
  }
}
