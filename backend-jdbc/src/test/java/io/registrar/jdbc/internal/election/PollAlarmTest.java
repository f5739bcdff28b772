package io.registrar.jdbc.internal.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PollAlarmTest {
  @Test
  void aRingDuringAPollEndsTheNextPauseOnly() throws InterruptedException {
    PollAlarm alarm = new PollAlarm();
    long heard = alarm.rings();
    alarm.ring();
    assertThat(alarm.await(heard, Duration.ofHours(1))).isTrue();
    assertThat(alarm.await(alarm.rings(), Duration.ofMillis(1))).isFalse();
  }
}
