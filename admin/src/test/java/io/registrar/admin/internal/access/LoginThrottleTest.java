package io.registrar.admin.internal.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginThrottleTest {
  private final LoginThrottle throttle = new LoginThrottle();

  @ParameterizedTest
  @CsvSource({"0, 0", "5, 0", "6, 1", "30, 5", "60, 10", "86400, 10"})
  void aGuessComesBackEverySixSecondsUpToTen(int pause, int guesses) {
    assertThat(guessesAt(0)).isEqualTo(10);
    assertThat(guessesAt(TimeUnit.SECONDS.toNanos(pause))).isEqualTo(guesses);
  }

  @Test
  void aFloodOfOthersPushesOutOnlyACallerWhoHasStopped() {
    guessesAt(0);
    for (int n = 0; n < 11_000; n++) {
      throttle.failed("other " + n, 0);
      assertThat(guessesAt(0)).isZero();
    }
    IntStream.range(0, 11_000).forEach(n -> throttle.failed("later " + n, 0));
    assertThat(guessesAt(0)).isEqualTo(10);
  }

  private int guessesAt(long now) {
    int guesses = 0;
    while (guesses < 100 && throttle.secondsToWait("caller", now) == 0) {
      throttle.failed("caller", now);
      guesses++;
    }
    return guesses;
  }
}
