package io.registrar.internal.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class GraceTest {
  private static final long LED = 100_000;

  @Test
  void oneLongWaitIsForgottenWhileTheQueueStaysBusy() {
    Grace grace = new Grace(Duration.ofSeconds(4), Duration.ofSeconds(4));
    grace.queued(45_000, LED);
    for (long now = 100; now <= 30_000; now += 100) {
      grace.queued(1_200, LED + now);
      assertThat(grace.extension(LED + now)).isEqualTo(16 * (now <= 16 * 1_200 ? 45_000 : 1_200));
    }
  }
}
