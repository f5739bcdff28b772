package io.registrar.spring.internal.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.UnavailableException;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.Test;

/** Which of the writes that found no leader leave a warning. */
class StarterFailedForwardsTest {
  private final FailedForwards failed = new FailedForwards();

  @Test
  void aHandOverLeavesNone() {
    failed.note("host", new UnavailableException("nobody else leads"));
    assertThat(failed.warning()).isEmpty();
  }

  @Test
  void aFailedConnectionLeavesOneUntilAWritePasses() {
    failed.note("host", new UnavailableException("too busy", new SocketTimeoutException()));
    assertThat(failed.warning().orElseThrow()).contains("too busy");
    failed.passed("host");
    assertThat(failed.warning()).isEmpty();
  }
}
