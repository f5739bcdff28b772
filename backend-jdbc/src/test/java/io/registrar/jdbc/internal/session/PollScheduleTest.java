package io.registrar.jdbc.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.jdbc.internal.connection.PollIntervals;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The interval is an hour here, so a poll that is due was caused by the test. */
class PollScheduleTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final PollSchedule schedule = new PollSchedule(new PollIntervals(HOUR, HOUR, HOUR, HOUR));

  @Test
  void aReadOfTheSameHeadReplacesAPoll() throws InterruptedException {
    assertThat(schedule.await(0, TimeUnit.SECONDS)).isTrue();
    schedule.unchanged();
    assertThat(schedule.await(50, TimeUnit.MILLISECONDS)).isFalse();
  }

  @Test
  void aReadOfALaterHeadCausesAPollEvenIfAnOlderAnswerFollows() throws InterruptedException {
    schedule.pollBegins();
    schedule.behind(5);
    schedule.unchanged();
    assertThat(schedule.await(1, TimeUnit.MINUTES)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"4, 4, true", "5, 6, true", "5, 5, false"})
  void aStepIsFollowedAtOnceOnlyIfMoreIsKnown(long reached, long head, boolean due)
      throws InterruptedException {
    schedule.pollBegins();
    schedule.behind(5);
    schedule.delivered(reached, head);
    assertThat(schedule.await(due ? 60_000 : 50, TimeUnit.MILLISECONDS)).isEqualTo(due);
  }
}
