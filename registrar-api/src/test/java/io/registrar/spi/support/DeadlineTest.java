package io.registrar.spi.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeadlineTest {
  @ParameterizedTest
  @ValueSource(longs = {0, -1, Long.MIN_VALUE})
  void withoutTimeItHasPassedAndStillGivesADriverATimeout(long seconds) {
    Deadline deadline = Deadline.after(Duration.ofSeconds(seconds));

    assertThat(deadline.hasPassed()).isTrue();
    assertThat(deadline.left()).isZero();
    assertThat(deadline.leavesPercent(1)).isFalse();
    assertThat(deadline.timeoutMillis()).isOne();
  }

  @Test
  void theLongestTimeoutDoesNotOverflow() {
    Duration forever = Duration.ofSeconds(Long.MAX_VALUE);
    Deadline deadline = Deadline.after(forever);

    assertThat(deadline.atMost(forever)).isSameAs(deadline);
    assertThat(deadline.share(99).leaves(Duration.ofDays(365))).isTrue();
    assertThat(deadline.leavesPercent(99)).isTrue();
    assertThat(deadline.timeoutMillis()).isEqualTo(Integer.MAX_VALUE);
  }

  @Test
  void aShareEndsEarlierAndNamesTheTimeoutOfTheCall() {
    Deadline call = Deadline.after(Duration.ofDays(4));

    assertThat(call.share(25).length()).isBetween(Duration.ofHours(23), Duration.ofHours(24));
    assertThat(call.share(25)).hasToString("4days");
    assertThat(call.atMost(Duration.ofHours(1))).hasToString("1hrs");
    assertThat(Deadline.after(Duration.ofNanos(4_999_907_169L))).hasToString("4999ms");
    assertThatIllegalArgumentException().isThrownBy(() -> call.share(101));
  }
}
