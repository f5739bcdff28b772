package io.registrar.internal.registrar.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.registrar.time.TermClock;
import io.registrar.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The grace of a term whose registrar reaches the application late, under a trusted clock. */
class LateHandOutTest {
  private static final String KIND = "lease";
  private static final Duration GRACE = Duration.ofSeconds(2);
  private static final Duration LATE = Duration.ofMillis(800);

  private final SettableClock clock = new SettableClock(Instant.EPOCH);
  private long nanos;
  private final Stalls stalls =
      new Stalls(
          List.of(SimulatedClients.expiring(KIND, 2).withGrace(GRACE)),
          TermClock.trusting(clock),
          () -> nanos,
          () -> 0);

  @Test
  void theWholeGraceFollowsTheHandOut() {
    pass(LATE);
    stalls.handedOut();
    pass(GRACE.minusMillis(100));
    assertThat(stalls.isInGrace(KIND)).isTrue();
    pass(Duration.ofMillis(200));
    assertThat(stalls.isInGrace(KIND)).isFalse();
  }

  @Test
  void aTestThatSetsItsClockOnceEndsTheGrace() {
    nanos += LATE.toNanos();
    stalls.measure();
    stalls.handedOut();
    clock.advance(Duration.ofHours(1));
    assertThat(stalls.isInGrace(KIND)).isFalse();
  }

  /** {@code awaitLead} returns the registrar before the listeners are started. */
  @Test
  void theClockMayAlsoBeSetBeforeTheListenersStart() {
    clock.advance(Duration.ofHours(1));
    stalls.measure();
    nanos += LATE.toNanos();
    assertThat(stalls.isInGrace(KIND)).isTrue();
    stalls.handedOut();
    assertThat(stalls.isInGrace(KIND)).isFalse();
  }

  private void pass(Duration time) {
    Duration step = Duration.ofMillis(100);
    for (long left = time.dividedBy(step); left > 0; left--) {
      nanos += step.toNanos();
      clock.advance(step);
      stalls.measure();
    }
  }
}
