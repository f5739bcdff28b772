package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeriodicTest {
  @Test
  void aProbeThatThrowsRunsAgain() throws InterruptedException {
    CountDownLatch runs = new CountDownLatch(2);
    Periodic periodic =
        new Periodic(
            "test",
            Duration.ZERO,
            () -> {
              runs.countDown();
              throw new IllegalStateException("a fault of the driver");
            });
    try {
      assertThat(runs.await(20, TimeUnit.SECONDS)).isTrue();
    } finally {
      periodic.end();
    }
  }
}
