package io.registrar.admin.internal.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecentWorkTest {
  private static final Duration STEP = Duration.ofSeconds(10);

  private final RecentWork recent = new RecentWork();

  @Test
  void workIsReportedOnce() {
    recent.answered(30);
    for (int millis = 1; millis <= 100; millis++) {
      recent.committed(Duration.ofMillis(millis));
    }
    Work work = recent.take(STEP);
    assertThat(work.operationsPerSecond()).isEqualTo(3);
    assertThat(work.commits().orElseThrow().p50()).isCloseTo(50, within(1.0));
    assertThat(work.commits().orElseThrow().p99()).isCloseTo(99, within(1.0));
    assertThat(recent.take(STEP)).isEqualTo(new Work(0, Optional.empty()));
  }
}
