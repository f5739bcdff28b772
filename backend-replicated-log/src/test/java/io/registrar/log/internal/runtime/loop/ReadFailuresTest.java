package io.registrar.log.internal.runtime.loop;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadFailuresTest {
  private final ReadFailures failures = new ReadFailures();

  @Test
  void failuresCountAfterAMinuteAndThenBeginAnew() {
    assertThat(verdicts(7, 0, 30, 59, 60, 61, 100, 120, 121)).containsExactly(60, 121);
  }

  @Test
  void blipsFarApartNeverCount() {
    assertThat(verdicts(7, 0, 1, 2, 60, 61, 62, 3_600, 7_200, 10_800)).isEmpty();
  }

  @Test
  void onlyAReadOfTheSameEntryBreaksItsStreak() {
    for (long position = 6; position <= 8; position++) {
      assertThat(verdicts(position, 0, 30)).isEmpty();
    }
    failures.succeeded(7, 8);
    assertThat(verdicts(6, 60)).containsExactly(60);
    assertThat(verdicts(7, 60)).isEmpty();
    assertThat(verdicts(8, 60)).containsExactly(60);
  }

  @Test
  void failuresOfDifferentEntriesDoNotAddUp() {
    for (int second = 0; second < 200; second += 10) {
      assertThat(verdicts(second, second)).isEmpty();
    }
  }

  @Test
  void aDiskThatIsSlowToGiveUpCountsAtItsSecondFailure() {
    assertThat(failures.hasLasted(7, 0, SECONDS.toNanos(180))).isFalse();
    assertThat(failures.hasLasted(7, SECONDS.toNanos(210), SECONDS.toNanos(390))).isTrue();
  }

  /** Fails a read at each of these seconds, and answers those at which that has lasted. */
  private List<Integer> verdicts(long position, int... seconds) {
    return IntStream.of(seconds)
        .filter(at -> failures.hasLasted(position, SECONDS.toNanos(at), SECONDS.toNanos(at)))
        .boxed()
        .toList();
  }
}
