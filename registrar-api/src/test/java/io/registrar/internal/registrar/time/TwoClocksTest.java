package io.registrar.internal.registrar.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TwoClocksTest {
  private static final Instant BEGIN = Instant.parse("2030-01-01T00:00:00Z");
  private static final Duration WEEK = Duration.ofDays(7);
  private static final Duration MONTH = Duration.ofDays(30);

  private final SettableClock own = new SettableClock(BEGIN);
  private final AtomicLong elapsed = new AtomicLong(-5);
  private final StampLags lags =
      new StampLags(List.of(), elapsed::get, CompletableFuture::completedFuture);
  private final TwoClocks clocks = new TwoClocks(own, elapsed::get, lags, List.of());

  private void pass(Duration time) {
    own.advance(time);
    elapsed.addAndGet(time.toNanos());
  }

  @Test
  void withOneClockNothingExpiresBeforeItWasObservedThatLong() {
    own.advance(MONTH);
    assertThat(clocks.oldBefore(WEEK)).isEqualTo(Instant.MIN);
    pass(WEEK.minusNanos(1));
    assertThat(clocks.oldBefore(WEEK)).isEqualTo(Instant.MIN);
    pass(Duration.ofNanos(1));
    assertThat(clocks.oldBefore(WEEK)).as("not by the clock that was set").isEqualTo(BEGIN);
    assertThat(clocks.ahead()).isEmpty();
  }

  @Test
  void earlierOfTwoClocksCounts() {
    clocks.read(BEGIN.minus(MONTH));
    assertThat(clocks.oldBefore(WEEK))
        .as("a stamp may have been up to three seconds behind")
        .isEqualTo(BEGIN.minus(MONTH).minus(WEEK).minusSeconds(3));
    assertThat(clocks.ahead()).contains(MONTH);
    pass(WEEK);
    assertThat(clocks.oldBefore(WEEK)).isEqualTo(BEGIN.minus(MONTH));
    clocks.read(own.instant().plus(MONTH));
    assertThat(clocks.oldBefore(WEEK)).isEqualTo(BEGIN);
    assertThat(clocks.ahead()).contains(MONTH.negated());
  }

  @Test
  void operatorConfirmationOverridesTheOtherClock() {
    clocks.read(BEGIN.minus(MONTH));
    clocks.confirm(BEGIN);
    clocks.read(BEGIN.minus(MONTH));
    assertThat(clocks.oldBefore(WEEK)).isEqualTo(BEGIN.minus(WEEK));
    assertThat(clocks.ahead()).contains(Duration.ZERO);
  }
}
