package io.registrar.internal.registrar.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.registrar.expiry.SimulatedClients.Stamped;
import io.registrar.internal.registrar.time.TwoClocks;
import io.registrar.record.RecordType;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a timer fires under right and wrong clocks, in virtual time. */
class TimerClocksTest {
  private static final RecordType<Stamped> TIMERS =
      RecordType.of("timer", SimulatedClients.CODEC, Stamped::id)
          .dueAt(it -> Optional.of(it.at()), any -> edit -> true);

  private final ScriptedTerm term = new ScriptedTerm(TIMERS);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itIsAtMostASecondLateEvenEarlyInATerm(boolean secondClock) {
    if (secondClock) {
      term.library.read(term.time.instant());
    }
    term.put(TIMERS, 1, Duration.ofSeconds(2));
    assertThat(term.secondsUntilARoundRemoves(TIMERS)).isBetween(2, 3);
    term.put(TIMERS, 1, Duration.ofSeconds(40));
    assertThat(term.secondsUntilARoundRemoves(TIMERS)).isBetween(40, 41);
    term.put(TIMERS, 1, Duration.ofDays(-1));
    assertThat(term.secondsUntilARoundRemoves(TIMERS)).isOne();
  }

  @Test
  void aSlowOperationBeforeItIsReadDoesNotDelayIt() {
    term.put(TIMERS, 1, Duration.ofSeconds(30));
    term.pass(20_000);
    assertThat(term.secondsUntilARoundRemoves(TIMERS)).isBetween(10, 11);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itWaitsForTheSlowerClock(boolean secondIsBehind) {
    term.put(TIMERS, 1, Duration.ofSeconds(10));
    term.library.read(term.time.instant().minusSeconds(secondIsBehind ? 30 : 0));
    term.wall.step(Duration.ofSeconds(secondIsBehind ? 0 : -30));
    assertThat(term.secondsUntilARoundRemoves(TIMERS)).isBetween(40, 41);
  }

  private TwoClocks clocks() {
    return (TwoClocks) term.library.ages();
  }

  @Test
  void itWaitsForTheFirstReadingAndSaysSo() {
    clocks().expectAnswer();
    term.put(TIMERS, 1, Duration.ofHours(-12));
    term.lead(30);
    assertThat(term.library.overdue()).map(Overdue::why).containsExactly(Overdue.Why.CLOCK_UNREAD);

    term.library.read(term.time.instant().minus(Duration.ofHours(12)).minusSeconds(50));
    assertThat(term.secondsUntilARoundRemoves(TIMERS)).isBetween(20, 21);
  }

  @Test
  void aStorageWithoutAClockEndsThatWait() {
    clocks().expectAnswer();
    term.put(TIMERS, 1, Duration.ofHours(-12));
    clocks().readNone();
    assertThat(term.secondsUntilARoundRemoves(TIMERS)).isOne();
  }

  @Test
  void itIgnoresAJumpOfTheOnlyClock() {
    term.put(TIMERS, 1, Duration.ofSeconds(60));
    term.lead(1);
    term.wall.step(Duration.ofDays(1));
    assertThat(term.secondsUntilARoundRemoves(TIMERS)).isBetween(58, 60);
  }

  @Test
  void aConfirmedTimeEndsTheWaitAfterAJump() {
    term.put(TIMERS, 1, Duration.ofHours(1));
    term.lead(1);
    term.wall.step(Duration.ofDays(1));
    term.library.ages().confirm(term.wall.instant());
    assertThat(term.secondsUntilARoundRemoves(TIMERS)).isBetween(1, 2);
  }

  @Test
  void aDistantTimerCausesNoWrites() {
    term.put(TIMERS, 1, Duration.ofDays(365_000));
    term.lead(5);
    var before = term.writer.records();
    term.lead(200);
    assertThat(term.writer.records().differences(before, "registrar-measured-time")).isExhausted();
    assertThat(term.writer.records().count(TIMERS.kind())).isOne();
  }
}
